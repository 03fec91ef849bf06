# Both are from the abstract of arXiv:2405.04171, which gives no numbers.
ST1:
  source: abstract
  quote: FedStale outperforms both FedAvg and FedVARP in many settings
  text: Under heterogeneous participation FedStale is more accurate than FedAvg and FedVARP.
  note: the abstract says "in many settings", and this is one of our own
  headline: Lead over FedAvg and FedVARP
  role: lead
  experiment: participation
  where: {availability: uneven}
  statistic: {kind: ordering, order: [fedstale, [fresh, stale]]}
  published: null
  unit: points
ST2:
  source: abstract
  quote: their usefulness diminishes as data heterogeneity decreases and participation heterogeneity increases
  text: Stale updates gain more over FedAvg under homogeneous participation than under heterogeneous participation.
  note: data heterogeneity is not varied
  headline: Extra gain of stale updates under even participation
  role: reason
  experiment: participation
  statistic: {kind: change, method: stale, baseline: fresh, factor: availability, base: uneven, level: even}
  published: null
  unit: points
