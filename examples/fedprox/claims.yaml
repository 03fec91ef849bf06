# PX1 and PX2 quote the abstract. Its gain of 22 % is a mean over five data sets, so it is no published value for this one.
# PX3 to PX5 follow a second-hand summary of Section 5.2, and so have no quote. They concern convergence, which Figure 1
# shows as the training loss.
PX1:
  source: abstract
  quote: &abstract in highly heterogeneous settings, FedProx demonstrates significantly more stable and accurate convergence behavior relative to FedAvg
  text: With 90 % stragglers, FedProx (μ = 1) is more accurate than FedAvg.
  note: we read "highly heterogeneous" as 90 % stragglers
  headline: Lead over FedAvg with 90 % stragglers
  role: lead
  experiment: stragglers
  where: {clock.share: 0.9}
  statistic: {kind: gain, method: fedprox_mu1, baseline: fedavg}
  published: null
  unit: points
PX2:
  source: abstract
  quote: *abstract
  text: With 90 % stragglers, the test accuracy of FedAvg fluctuates more than that of FedProx (μ = 1).
  note: standard deviation of the changes from round to round, over the second half of a run
  headline: Fluctuation of FedAvg relative to FedProx
  experiment: stragglers
  where: {clock.share: 0.9}
  statistic: {kind: ordering, order: [fedavg, fedprox_mu1]}
  measure: {kind: jumps, metric: accuracy, apart: 1}
  ratio: true
  published: null
  unit: ×
PX3:
  source: Section 5.2
  text: The more stragglers FedAvg drops, the higher its training loss.
  experiment: stragglers
  statistic: {kind: steps, method: fedavg, factor: clock.share}
  measure: &loss {kind: final, metric: train_loss}
  ratio: true
  published: null
  unit: ×
PX4:
  source: Section 5.2
  text: With 50 % and with 90 % stragglers, dropping them gives a higher training loss than keeping their partial work (μ = 0).
  experiment: stragglers
  where: {clock.share: [0.5, 0.9]}
  each: [clock.share]
  statistic: {kind: ordering, order: [fedavg, fedprox_mu0]}
  measure: *loss
  ratio: true
  published: null
  unit: ×
PX5:
  source: Section 5.2
  text: At every share of stragglers, the training loss is higher without the proximal term (μ = 0) than with it (μ = 1).
  headline: Rise in training loss without the proximal term
  role: reason
  experiment: stragglers
  each: [clock.share]
  statistic: {kind: ordering, order: [fedprox_mu0, fedprox_mu1]}
  measure: *loss
  ratio: true
  published: null
  unit: ×
