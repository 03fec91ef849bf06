# Every published claim that can be checked, and how: study → id → claim.
# docs/reference/claims.md lists the keys, and docs/explanation/verdicts.md explains how a claim is judged.

sfg:
  # --- The toy of an anonymous article about the paper, and the theory in the article's words
  S1:
    source: article, worked example
    text: With lags 2, 0, 0 and γ = 0.5 the returning client gets 11.1 % of its own aggregate
    quote: "With lags [2, 0, 0] and γ = 0.5, the receiver gets only 11.1% of the aggregate, not 33.3%."
    finding: {check: scalar_toy, statement: "With lags 2, 0, 0 and γ = 0.5 the receiver gets"}
    published: 0.111
    within: 0.0005
    unit: share
  S1-uniform:
    source: article, opening
    text: Uniform gossip still gives a phone that returns to two neighbours one third of the vote
    quote: "Uniform gossip still gives the phone one-third of the vote."
    finding: {check: scalar_toy, statement: Uniform gossip gives}
    published: 0.333
    within: 0.0005
    unit: share
  S1-received:
    source: article, opening
    text: A rule that discounts only received models can be worse than uniform gossip
    quote: "A rule that discounts only received models can be worse: it protects the stale model merely because it is local."
    finding: {check: scalar_toy, statement: A rule that discounts only received models can give it more}
    published: null
    unit: own weight
  S1-lag:
    source: article, effective lag
    text: Effective lag is what a model misses; in the toy it is the model's error
    quote: "The toy treats lag as a one-dimensional model error"
    finding: {check: scalar_toy, statement: Effective lag is the error}
    published: 0
    unit: rounds
  S2:
    source: article, theory
    text: A rule that weighs the receiver at least as much as each neighbour has an error bounded from below
    quote: "Any non-negative rule that keeps the receiver's weight at least as large as every neighbor's has an error lower bound"
    finding: {check: aggregation_bound, statement: No rule whose own weight is at least each neighbour's}
    published: null
    unit: error / bound
    note: proven in the paper's model (docs/results/sfg.md), so a computation can only reveal mistakes in the code
  S2-growth:
    source: article, theory
    text: As the outage grows, that bound grows without limit
    quote: "As the outage grows, that bound grows without limit."
    finding: {check: aggregation_bound, statement: The error grows without limit with the outage}
    published: null
    unit: error a round
    note: proven in the paper's model (docs/results/sfg.md), for every such rule of the study
  S2-fresh:
    source: article, title
    text: A stale client cannot invent a fresh neighbour
    quote: "A stale client can discount itself—but not invent a fresh neighbor"
    finding: {check: aggregation_bound, statement: A fresh neighbour cannot be invented}
    published: null
    unit: error / bound
    note: proven in the paper's model (docs/results/sfg.md)
  # --- The paper's results. Its numbers are means over 24 settings (`pooled`), so a part is held against its own cells of Table 12.
  S3:
    source: Table 3
    text: SFG-Cut improves mean personalized accuracy over decentralized federated averaging
    quote: "SFG-Cut (L = 1) improves mean personalised accuracy over DFedAvg by +3.97 pp"
    headline: Gain of SFG-Cut over DFedAvg
    role: lead
    note: the paper chose its margin after results for two candidates were known
    experiment: main
    statistic: {kind: gain, method: sfg_cut, baseline: dfedavg}
    published: 3.97
    pooled: true
    unit: points
  S3-wins:
    source: Table 3
    text: SFG-Cut is ahead of decentralized federated averaging in nearly all paired runs
    quote: "It wins 119 of 120 paired runs"
    headline: SFG-Cut's share of wins over DFedAvg
    says: wins
    experiment: main
    statistic: {kind: gain, method: sfg_cut, baseline: dfedavg}
    published: 99.2
    pooled: true
    unit: "%"
  S3-across:
    source: Table 3
    text: SFG-Cut improves accuracy on every data set under every outage process
    quote: "It wins … all 24 cells"
    each: [task, availability]
    within: 0
    experiment: main
    statistic: {kind: gain, method: sfg_cut, baseline: dfedavg}
    published: null
    unit: points
  S3-gap:
    source: Tables 3 and 12
    text: SFG-Cut closes more than half of the gap between DFedAvg with and without outages
    quote: "It closes 56–60% of the gap to outage-free training"
    note: the value is the lead over the middle of the gap
    experiment: main
    statistic: {kind: above_midpoint, method: sfg_cut, order: [always_on, dfedavg]}
    published: 0.54
    pooled: true
    unit: points
  S4:
    source: Table 3
    text: The best age-of-information rule, AoI+IPW, gains only a little over DFedAvg
    quote: "The AoI rules recover a quarter of the gap or less … AoI + IPW +1.77 pp"
    says: about
    within: 1
    experiment: main
    statistic: {kind: gain, method: aoi_ipw, baseline: dfedavg}
    published: 1.77
    pooled: true
    unit: points
  S4-behind:
    source: Table 3
    text: SFG-Cut is ahead of the best age-of-information rule, AoI+IPW
    quote: "The lag-based SFG rules roughly double the best of them."
    headline: Lead over the best age-of-information baseline
    experiment: main
    statistic: {kind: gain, method: sfg_cut, baseline: aoi_ipw}
    published: 2.2
    pooled: true
    unit: points
  S-lag:
    source: Table 3
    text: SFG-L, the smooth discount by lag, improves accuracy over DFedAvg
    quote: "SFG-L gains +3.49 pp"
    experiment: main
    statistic: {kind: gain, method: sfg, baseline: dfedavg}
    published: 3.49
    pooled: true
    unit: points
  S-lag-aoi:
    source: Table 3
    text: SFG-L is ahead of the best age-of-information rule, AoI+IPW
    quote: "SFG-L and SFG-Cut consistently outperform … recent age-of-information rules"
    experiment: main
    statistic: {kind: gain, method: sfg, baseline: aoi_ipw}
    published: 1.72
    pooled: true
    unit: points
  S-age:
    source: Table 3
    text: SFG, the smooth discount by age, improves accuracy over DFedAvg
    quote: "even SFG, on plain ages, gains +2.44 pp"
    experiment: main
    statistic: {kind: gain, method: aoi_inclusive, baseline: dfedavg}
    published: 2.44
    pooled: true
    unit: points
  S-ipw:
    source: Table 3
    text: Inverse probability weighting adds to the gain of SFG-Cut
    quote: "SFG-Cut … by +3.97 pp … With the link correction of IPW, SFG-Cut gains +4.39 pp"
    experiment: main
    statistic: {kind: gain, method: sfg_cut_ipw, baseline: sfg_cut}
    published: 0.42
    pooled: true
    unit: points
  S-catch-up:
    source: Table 3
    text: SFG-Cut gains more than catch-up training, which takes more local steps
    quote: "SFG-Cut … by +3.97 pp … Catch-up training … gains +1.72 pp at 1.71× the computation"
    experiment: main
    statistic: {kind: gain, method: sfg_cut, baseline: dfedavg_catch_up}
    published: 2.25
    pooled: true
    unit: points
  S-combined:
    source: Table 3
    text: Catch-up training adds to the gain of SFG-Cut
    quote: "SFG-Cut … by +3.97 pp … the two remedies combine to +5.06 pp"
    experiment: main
    statistic: {kind: gain, method: sfg_cut_catch_up, baseline: sfg_cut}
    published: 1.09
    pooled: true
    unit: points
  S-limited:
    source: Table 3
    text: Limited merging with a tight limit improves accuracy over DFedAvg too
    quote: "Tuned limited merging … gains +3.84 pp at L = 1"
    experiment: main
    statistic: {kind: gain, method: limited_merge, baseline: dfedavg}
    published: 3.84
    pooled: true
    unit: points
  S-limited-equal:
    source: Table 3
    text: Limited merging with a tight limit is about as good as SFG-Cut
    quote: "SFG-Cut is 0.13 pp above limited merging"
    says: about
    experiment: main
    statistic: {kind: gain, method: sfg_cut, baseline: limited_merge}
    published: 0.13
    pooled: true
    unit: points
  S-receiver:
    source: Figure 2c and Table 31
    text: SFG-Cut is ahead of the same cut that never drops a client's own model
    quote: "Never dropping the receiver costs −2.07 pp"
    headline: Gain from discounting a client's own stale model
    role: reason
    experiment: main
    statistic: {kind: gain, method: sfg_cut, baseline: receiver_kept}
    published: 2.07
    pooled: true
    unit: points
  S-inherited:
    source: Figure 2c and Table 20
    text: SFG-Cut is ahead of the same cut on ages
    quote: "cutting on ages instead of lags −1.46 pp"
    headline: Gain from cutting by lag and not by age
    role: reason
    experiment: main
    statistic: {kind: gain, method: sfg_cut, baseline: age_cut}
    published: 1.46
    pooled: true
    unit: points
  S-steep:
    source: Figure 2c and Table 20
    text: SFG-Cut is ahead of the same cut with a margin of 10 rounds
    quote: "a loose margin (L = 10) −2.00 pp"
    headline: Gain from a tight margin
    role: reason
    experiment: main
    statistic: {kind: gain, method: sfg_cut, baseline: sfg_cut_10}
    published: 2.0
    pooled: true
    unit: points
  S-placebo:
    source: Figure 2c and Table 4
    text: A cut that keeps as many models at random gains nothing over DFedAvg
    quote: "a random cut of the same size gains nothing"
    says: about
    experiment: main
    statistic: {kind: gain, method: placebo_cut, baseline: dfedavg}
    published: 0
    pooled: true
    unit: points
  S-placebo-behind:
    source: Figure 2c and Table 4
    text: SFG-Cut is ahead of a cut that keeps as many models at random
    quote: "SFG-Cut … by +3.97 pp … the benefit lies in which candidates are kept, not in sparsity"
    experiment: main
    statistic: {kind: gain, method: sfg_cut, baseline: placebo_cut}
    published: 3.97
    pooled: true
    unit: points
  S3-self:
    source: Table 31
    text: SFG-L is ahead of the same rule that discounts only received models
    quote: "1.73 … 3.49 … 1.76"
    experiment: all_rules
    statistic: {kind: gain, method: sfg, baseline: lag_received}
    published: 1.76
    pooled: true
    unit: points
  # --- The paper's results that need no training
  S2-theorem2:
    source: Theorem 2
    text: A rule that does not discount the receiver has an error of at least σ² (1 + ρτ) / (m + 1)²
    quote: "No choice of neighbour discount can repair a rule that refuses to discount the receiver."
    finding: {check: self_inclusion, statement: A receiver that weights itself at least like each neighbour}
    published: null
    unit: error / bound
    note: checked for random-walk drift; the theorem covers every drift of Assumption 1
  S2-theorem3:
    source: Theorem 3
    text: SFG's error has a bound that does not grow with the receiver's outage
    quote: "SFG bounds the error of every receiver"
    finding: {check: self_inclusion, statement: SFG's error is at most}
    published: null
    unit: error / bound
  S2-corollary4:
    source: Corollary 4
    text: The formulas for a returning client's error under DFedAvg, AoI, SFG and the best weights are exact
    quote: "Exact errors for a returning client"
    finding: {check: self_inclusion, statement: A client that returns to m fresh neighbours}
    published: null
    unit: σ²
  S-table6:
    source: Table 6
    text: Under synthetic outages, frozen models and remembered copies are as old as published
    quote: "The neighbour’s current frozen model is only 9.7 rounds old."
    finding: {check: stale_models, statement: Ages of frozen and remembered models under synthetic}
    published: 20             # 5 rows of 4 values; ours counts those that agree
    unit: matching values
    note: the definitions of both ages were inferred from this table
  S-table9:
    source: Table 9
    text: Under synthetic outages, returns, ages and lags are as published
    quote: "Table 9 measures the premise of the paper directly from the outage traces and graphs, with no training."
    finding: {check: stale_models, statement: "Returns, ages and lags under synthetic"}
    published: 30             # 5 rows of 6 values
    unit: matching values
    note: our readings of the graph and of the heterogeneous outages were chosen by comparison with Tables 6 and 9
  S-stalest:                  # not run without any trace
    source: Table 9
    text: On real traces, a returning client is strictly the stalest candidate in 85 to 93 % of returns
    quote: "On the three real traces of the main grid, a returning client is the strictly stalest candidate in 85–93% of returns"
    finding: {check: recorded_outages, statement: A returning client is usually strictly the stalest}
    published: null
    unit: "%"
  # --- The article on correlated outages. For the next two, a theory check counts how many returning clients find a fresher model.
  S5:
    source: article, results
    text: The correlation of outages decides whether a returning client finds a fresh candidate
    quote: "topology and outage correlation decide whether the method has fresh candidates to use."
    finding: {check: fresh_candidates, statement: Returning clients find a fresher candidate more often when outages are independent}
    published: null
    unit: "% of returns"
  S5-topology:
    source: article, results
    text: With four neighbours each, more returning clients find a fresh candidate than in a ring
    quote: "topology and outage correlation decide whether the method has fresh candidates to use."
    finding: {check: fresh_candidates, statement: Returning clients find a fresher candidate more often with more neighbours}
    published: null
    unit: "% of returns"
  S5-coupling:
    source: the follow-up that the article asks for
    text: Our own prediction is that SFG-Cut gains less over DFedAvg where phones of similar habits are neighbours
    quote: "topology and outage correlation decide whether the method has fresh candidates to use."
    experiment: coupling
    statistic: {kind: change, method: sfg_cut, baseline: dfedavg, factor: availability.coupling, base: 1, level: 0}
    published: null
    unit: points
    note: the paper has no such runs; this is what its explanation predicts

fedswe:
  # --- Section 7.2, Table 2: final test accuracies
  F2-k0:
    source: Table 2 and text of 7.2
    quote: FedSWE consistently outperforms the algorithms not aided by heavy memory or known statistics
    text: FedSWE (k = 0) outperforms every algorithm without memory or known statistics in every column (least lead 0.5)
    experiment: dynamics
    statistic: {kind: ordering, order: [fedswe_k0, &unaided [fedavg_active, fedavg_all, gfedavg, fedau, f3ast]]}
    each: [task, availability]
    published: 0.5
    least: true
    unit: points
  F2-km:
    headline: Lead over the best comparable baseline
    role: lead
    source: Table 2 and text of 7.2
    quote: FedSWE consistently outperforms the algorithms not aided by heavy memory or known statistics
    text: FedSWE is at least 1.2 points ahead of every method that neither stores updates nor knows the availability
    experiment: dynamics
    statistic: {kind: ordering, order: [fedswe_km, *unaided]}
    each: [task, availability]
    published: 1.2
    least: true
    unit: points
  F2-fedau:
    headline: Lead over FedAU
    role: lead
    source: Table 2
    text: On CIFAR-10 under the sine dynamics, FedSWE (k = 100) is 1.2 points ahead of FedAU
    experiment: dynamics
    statistic: {kind: gain, method: fedswe_km, baseline: fedau}
    where: {task: cifar10, availability: sine}
    published: 1.2
    unit: points
    note: the part of F2-km that scale full_cpu runs; in this cell FedAU is the best baseline without memory or known probabilities
  F2-staircase: &over_fedau
    source: Table 2
    text: On CIFAR-10 under the staircase dynamics, FedSWE (k = 100) is 2.2 points ahead of FedAU
    experiment: dynamics
    statistic: {kind: gain, method: fedswe_km, baseline: fedau}
    where: {task: cifar10, availability: staircase}
    published: 2.2
    unit: points
    note: >-
      we chose this cell for its large published lead, after an unfavourable result under the sine dynamics; most published
      staircase values are close to the stationary ones, which F2-all-staircase tests
  F2-staircase-k0: &k0_over_fedau
    <<: *over_fedau
    text: On CIFAR-10 under the staircase dynamics, FedSWE (k = 0) is 2.1 points ahead of FedAU
    statistic: {kind: gain, method: fedswe_k0, baseline: fedau}
    published: 2.1
  F2-own-seeds:
    <<: *over_fedau
    text: On CIFAR-10 under the staircase dynamics, FedSWE (k = 100) is 2.2 points ahead of FedAU, also with our own seeds
    experiment: own_seeds
  F2-own-seeds-k0:
    <<: *k0_over_fedau
    text: On CIFAR-10 under the staircase dynamics, FedSWE (k = 0) is 2.1 points ahead of FedAU, also with our own seeds
    experiment: own_seeds
  F2-own-seeds-interpolation:
    source: Table 2
    text: On CIFAR-10 under the staircase dynamics, interpolation (k = 100) gains 0.1 points over k = 0, also with our own seeds
    experiment: own_seeds
    statistic: {kind: gain, method: fedswe_km, baseline: fedswe_k0}
    published: 0.1
    unit: points
  F2-stationary: &stationary_lead
    source: Table 2
    text: On CIFAR-10 under stationary availability, FedSWE (k = 100) is 2.8 points ahead of FedAU
    experiment: dynamics
    statistic: {kind: gain, method: fedswe_km, baseline: fedau}
    where: {task: cifar10, availability: stationary}
    published: 2.8
    unit: points
  F2-stationary-k0:
    <<: *stationary_lead
    text: On CIFAR-10 under stationary availability, FedSWE (k = 0) is 2.2 points ahead of FedAU
    statistic: {kind: gain, method: fedswe_k0, baseline: fedau}
    published: 2.2
  # The step of FedAvg (all) is proportional to the number of available clients, so its accuracy measures the availability.
  F2-all-staircase:
    source: Table 2
    text: On CIFAR-10 the staircase dynamics cost FedAvg (all) no accuracy, compared with stationary availability
    experiment: dynamics
    scale: paper
    statistic: {kind: change, method: fedavg_all, factor: availability, base: staircase, level: stationary}
    where: {task: cifar10}
    says: at most
    published: 0
    within: 1.65
    unit: points
    note: the sine dynamics keep as many clients and cost a published 3.3 points, so the bound is half of that
  F2-train:
    source: Table 2, columns Train
    text: FedSWE (k = 100) also outperforms them in training accuracy (least lead 1.6)
    experiment: dynamics
    statistic: {kind: ordering, order: [fedswe_km, *unaided]}
    measure: {kind: final, metric: train_accuracy}
    each: [task, availability]
    published: 1.6
    least: true
    unit: points
  F2-active:
    source: Table 2
    text: FedSWE (k = 100) gains 3.7 points over FedAvg over active clients (mean over Table 2)
    experiment: dynamics
    statistic: {kind: gain, method: fedswe_km, baseline: fedavg_active}
    published: 3.7
    pooled: true
    unit: points
  F2-all:
    source: Table 2
    text: FedAvg over all clients is behind every other algorithm in every column (least lead 4.4)
    experiment: dynamics
    statistic: {kind: ordering, order: [[fedavg_active, gfedavg, fedau, f3ast], fedavg_all]}
    each: [task, availability]
    published: 4.4
    least: true
    unit: points
  F2-interpolation:
    source: Table 2 and text of 7.2
    quote: FedSWE with interpolation attains better accuracies than its non-interpolation variant … on almost all tasks, providing added benefits
    text: Interpolation (k = 100) attains better accuracies than none (mean over Table 2, 0.3)
    experiment: dynamics
    statistic: {kind: gain, method: fedswe_km, baseline: fedswe_k0}
    published: 0.32
    pooled: true
    unit: points
  F2-exception:
    source: text of 7.2
    quote: their performances are close, with accuracy differences of less than 1%
    text: On the one exception (stationary, SVHN) the two differ by less than 1 point
    experiment: dynamics
    statistic: {kind: gain, method: fedswe_km, baseline: fedswe_k0}
    where: {task: svhn, availability: stationary}
    says: about
    within: 1
    published: 0
    unit: points
  F2-mifa:
    source: text of 7.2
    quote: We also surprisingly observe that FedSWE occasionally beats MIFA, which is memory heavy
    text: FedSWE occasionally beats MIFA, which needs memory for every client
    experiment: dynamics
    statistic: {kind: gain, method: [fedswe_k0, fedswe_km], baseline: mifa}
    each: [task, availability]
    any: true
    published: null
    unit: points
  F2-known:
    source: text of 7.2
    quote: FedSWE attains competitive or even better performance than FedAvg with known probability
    text: FedSWE (k = 100) is competitive with FedAvg with known probabilities, or better (read as at most 1 point behind)
    experiment: dynamics
    statistic: {kind: gain, method: fedswe_km, baseline: fedavg_known}
    says: at least
    within: 1
    published: 0
    unit: points
  # Some cells of Table 2, in the paper's setting only. The uncertainty with three seeds is about ±2 points.
  F2-cell-svhn-stationary: &cell
    source: Table 2
    text: Test accuracy of FedSWE (k = 100) on SVHN, stationary
    experiment: dynamics
    scale: paper
    statistic: {kind: value, method: fedswe_km}
    where: {task: svhn, availability: stationary}
    says: about
    within: 2
    published: 85.4
    unit: "%"
  F2-cell-svhn-staircase: {<<: *cell, text: "Test accuracy of FedSWE (k = 100) on SVHN, staircase", where: {task: svhn, availability: staircase}, published: 85.9}
  F2-cell-svhn-sine: {<<: *cell, text: "Test accuracy of FedSWE (k = 100) on SVHN, sine", where: {task: svhn, availability: sine}, published: 85.8}
  F2-cell-cifar10-stationary: {<<: *cell, text: "Test accuracy of FedSWE (k = 100) on CIFAR-10, stationary", where: {task: cifar10, availability: stationary}, published: 66.9}
  F2-cell-cifar10-staircase: {<<: *cell, text: "Test accuracy of FedSWE (k = 100) on CIFAR-10, staircase", where: {task: cifar10, availability: staircase}, published: 66.1}
  F2-cell-cifar10-sine: {<<: *cell, text: "Test accuracy of FedSWE (k = 100) on CIFAR-10, sine", where: {task: cifar10, availability: sine}, published: 64.2}
  F2-cell-cinic10-stationary: {<<: *cell, text: "Test accuracy of FedSWE (k = 100) on CINIC-10, stationary", where: {task: cinic10, availability: stationary}, published: 47.9}
  F2-cell-cinic10-staircase: {<<: *cell, text: "Test accuracy of FedSWE (k = 100) on CINIC-10, staircase", where: {task: cinic10, availability: staircase}, published: 47.1}
  F2-cell-cinic10-sine: {<<: *cell, text: "Test accuracy of FedSWE (k = 100) on CINIC-10, sine", where: {task: cinic10, availability: sine}, published: 46.7}
  F2-cell-active: {<<: *cell, text: "Test accuracy of FedAvg (active) on SVHN, sine", statistic: {kind: value, method: fedavg_active}, where: {task: svhn, availability: sine}, published: 82.0}
  F2-cell-all: {<<: *cell, text: "Test accuracy of FedAvg (all) on SVHN, sine", statistic: {kind: value, method: fedavg_all}, where: {task: svhn, availability: sine}, published: 71.3}
  F2-cell-mifa: {<<: *cell, text: "Test accuracy of MIFA on SVHN, sine", statistic: {kind: value, method: mifa}, where: {task: svhn, availability: sine}, published: 84.1}
  F2-cell-known: {<<: *cell, text: "Test accuracy of FedAvg (known p) on SVHN, sine", statistic: {kind: value, method: fedavg_known}, where: {task: svhn, availability: sine}, published: 86.0}
  # --- Table 7: rounds to a target, sine. We take them from each run, the paper from the mean curve. A run that
  # never reaches the target counts as never. The targets belong to the paper's networks and images.
  # The authors call the slowdowns of Table 7 slight, so a larger one speaks against them. The table is sampled every 20
  # rounds, so its numbers are uncertain by about a quarter. The claims count only these rounds: with k = 0 the accuracy follows
  # the sine dynamics, and evaluations in the middle of a period would favour it (docs/results/fedswe.md).
  F7-svhn-early: &slower
    source: Table 7 and text of appendix H.3
    quote: FedSWE slightly lags behind FedAvg over active clients
    text: On SVHN FedSWE (k = 0) needs at most 1.25 times the rounds of FedAvg (active) to reach 60 %
    experiment: dynamics
    scale: paper
    statistic: {kind: gain, method: fedswe_k0, baseline: fedavg_active}
    measure: {kind: first_round, target: 60, multiple_of: 20}
    ratio: true
    where: {task: svhn, availability: sine}
    says: at most
    within: 1.25
    published: 1.25
    unit: ×
  F7-slowdown: {<<: *slower, quote: there is no significant slowdown for FedSWE when compared to the baseline algorithms, text: "On SVHN FedSWE (k = 0) needs at most 1.5 times the rounds of FedAvg (active) to reach 40 %, which the authors call no significant slowdown", measure: {kind: first_round, target: 40, multiple_of: 20}, published: 1.5}
  F7-cifar10-early: {<<: *slower, text: On CIFAR-10 FedSWE (k = 0) needs at most 1.67 times the rounds of FedAvg (active) to reach 45 %, measure: {kind: first_round, target: 45, multiple_of: 20}, where: {task: cifar10, availability: sine}, published: 1.67}
  F7-cinic10-early: {<<: *slower, text: On CINIC-10 FedSWE (k = 0) needs at most 3 times the rounds of FedAvg (active) to reach 30 %, measure: {kind: first_round, target: 30, multiple_of: 20}, where: {task: cinic10, availability: sine}, published: 3}
  F7-cifar10-late: {<<: *slower, quote: the staleness incurred by implicit gossiping in FedSWE is mild, text: On CIFAR-10 FedSWE (k = 0) needs at most 1.28 times the rounds of FedAvg (active) to reach 60 %, measure: {kind: first_round, target: 60, multiple_of: 20}, where: {task: cifar10, availability: sine}, published: 1.28}
  F7-svhn-late: &faster
    source: Table 7 and text of appendix H.3
    quote: FedSWE attains the target accuracy in a comparable or lower number of rounds
    text: On SVHN FedAvg (active) needs 1.10 times the rounds of FedSWE (k = 0) to reach 80 %
    experiment: dynamics
    scale: paper
    statistic: {kind: gain, method: fedavg_active, baseline: fedswe_k0}
    measure: {kind: first_round, target: 80, multiple_of: 20}
    ratio: true
    where: {task: svhn, availability: sine}
    published: 1.10
    unit: ×
  F7-cinic10-late: {<<: *faster, text: On CINIC-10 FedAvg (active) needs 1.48 times the rounds of FedSWE (k = 0) to reach 40 %, measure: {kind: first_round, target: 40, multiple_of: 20}, where: {task: cinic10, availability: sine}, published: 1.48}
  F7-never:
    source: Table 7, row FedAvg over all clients
    text: On SVHN FedAvg (all) never reaches 80 %
    experiment: dynamics
    scale: paper
    statistic: {kind: value, method: fedavg_all}
    measure: {kind: largest, metric: accuracy}
    where: {task: svhn, availability: sine}
    says: at most
    within: 0
    published: 80
    unit: "%"
  # --- Tables 8 and 9: non-stationarity and heterogeneity, SVHN, sine, k = 0
  F8-order:
    source: Table 8 and text of appendix H.3
    quote: FedSWE keeps outperforming the algorithms not assisted by memories or known statistics
    text: FedSWE (k = 0) stays ahead of the algorithms without memory or known statistics for every γ (least lead 2.1)
    experiment: nonstationarity
    statistic: {kind: ordering, order: [fedswe_k0, &tabled [fedavg_active, fedavg_all, fedau, f3ast]]}
    each: [availability.probability.gamma]
    published: 2.1
    least: true
    unit: points
  F8-flat:
    source: Table 8, first row
    text: The accuracy of FedSWE (k = 0) hardly depends on γ (85.6, 85.7, 85.7)
    experiment: nonstationarity
    statistic: {kind: change, method: fedswe_k0, factor: availability.probability.gamma, base: 0.3, level: 0.1}
    says: about
    within: 1
    published: 0
    unit: points
  F8-all:
    source: Table 8, row FedAvg over all
    text: FedAvg over all clients loses 3.6 points from γ = 0.1 to 0.3
    experiment: nonstationarity
    statistic: {kind: change, method: fedavg_all, factor: availability.probability.gamma, base: 0.3, level: 0.1}
    published: 3.6
    unit: points
  F8-mifa:
    source: Table 8, row MIFA
    text: FedSWE (k = 0) is ahead of MIFA for every γ (least lead 1.2)
    experiment: nonstationarity
    statistic: {kind: gain, method: fedswe_k0, baseline: mifa}
    each: [availability.probability.gamma]
    published: 1.2
    least: true
    unit: points
  F9-order:
    source: Table 9 and text of appendix H.3
    quote: FedSWE remains to attain the best accuracies … when compared to the algorithms not aided by heavy memory or known statistics
    text: FedSWE (k = 0) stays ahead of the algorithms without memory or known statistics for every α (least lead 2.1)
    experiment: heterogeneity
    statistic: {kind: ordering, order: [fedswe_k0, *tabled]}
    each: [partition.alpha]
    published: 2.1
    least: true
    unit: points
  F9-trend:
    source: text before Table 9
    quote: We can see a clear increasing trend in accuracy
    text: There is a clear increasing trend of accuracy with α, for every algorithm
    experiment: heterogeneity
    statistic: {kind: steps, method: [fedswe_k0, fedavg_active, fedavg_all, fedau, f3ast, fedavg_known, mifa], factor: partition.alpha}
    published: null
    unit: points
  F9-mifa:
    source: Table 9 and text before it
    quote: it outperforms MIFA, which consumes a lot of storage space
    text: FedSWE (k = 0) outperforms MIFA for α = 0.1 and 1.0 (least lead 1.5)
    experiment: heterogeneity
    statistic: {kind: gain, method: fedswe_k0, baseline: mifa}
    where: {partition.alpha: [0.1, 1.0]}
    each: [partition.alpha]
    published: 1.5
    least: true
    unit: points
  F9-cell-005: &ninth
    source: Table 9
    text: Test accuracy of FedSWE (k = 0) on SVHN, α = 0.05
    experiment: heterogeneity
    scale: paper
    statistic: {kind: value, method: fedswe_k0}
    where: {partition.alpha: 0.05}
    says: about
    within: 2
    published: 82.5
    unit: "%"
  F9-cell-1: {<<: *ninth, text: "Test accuracy of FedSWE (k = 0) on SVHN, α = 1.0", where: {partition.alpha: 1.0}, published: 89.7}
  # --- Figure 3: FedAvg's bias
  F3:
    headline: What FedAvg loses when availability varies more
    source: caption of Figure 3
    quote: FedAvg experiences a significant drop in accuracy. For example, both the train and test accuracies drop by over 10%
    text: FedAvg's test accuracy drops by over 10 points at p = 0.1 when γ goes from 0.1 to 0.5
    experiment: bias
    statistic: {kind: change, method: fedavg_active, factor: availability.probability.gamma, base: 0.5, level: 0.1}
    where: {availability.probability.base.probability: 0.1}
    published: 10
    least: true
    unit: points
    note: the paper has 10 %, read as points of accuracy
  F3-train:
    source: caption of Figure 3
    quote: FedAvg experiences a significant drop in accuracy. For example, both the train and test accuracies drop by over 10%
    text: FedAvg's training accuracy drops by over 10 points, too
    experiment: bias
    statistic: {kind: change, method: fedavg_active, factor: availability.probability.gamma, base: 0.5, level: 0.1}
    measure: {kind: final, metric: train_accuracy}
    where: {availability.probability.base.probability: 0.1}
    published: 10
    least: true
    unit: points
    note: the paper has 10 %, read as points of accuracy
  F3-trend:
    source: caption of Figure 3
    quote: as the client availability becomes more non-stationary … FedAvg experiences a significant drop in accuracy
    text: FedAvg's accuracy drops as well where clients are available more often (p = 0.5 and 0.9, our choice)
    experiment: bias
    statistic: {kind: trend, method: fedavg_active, factor: availability.probability.gamma, falling: true}
    where: {availability.probability.base.probability: [0.5, 0.9]}
    each: [availability.probability.base.probability]
    published: null
    unit: points
  # --- Section 7.1: cyclic participation
  FP-blow-up:
    source: Figure 6 and text of 7.1
    quote: instead of decaying, we observe that the consensus errors blow up in the plots
    text: Without interpolation (k = 0) clients end further from a consensus than with it (k = 100)
    experiment: periodic
    statistic: {kind: gain, method: fedswe_k0, baseline: fedswe_km}
    measure: {kind: final, metric: consensus_error}
    ratio: true
    each: [task, availability]
    published: null
    unit: ×
    note: all clients start with the same model, so their distance grows at first for every k
  FP-consensus:
    source: text of 7.1
    quote: we observe a smaller consensus error, which implies better client connectivity
    text: The larger k the smaller is the consensus error
    experiment: interpolation
    scale: paper
    statistic: {kind: trend, method: fedswe, factor: rule.k, falling: true}
    measure: {kind: final, metric: consensus_error}
    ratio: true
    each: [task, availability]
    published: null
    unit: ×
    note: the ratio from one k to the next; a larger k also slows learning, which makes the error smaller, too
  FP-order:
    headline: Lead over the best baseline (cyclic participation)
    source: Figures 7 and 10, text of 7.1
    quote: generates relatively smooth trajectories and outperforms all the baseline algorithms on both SVHN … and CIFAR-10 data sets
    text: FedSWE with k = 100 outperforms all the baselines, with memory or known probabilities, too
    experiment: periodic
    statistic: {kind: ordering, order: [fedswe_km, [fedavg_active, gfedavg, fedau, fedavg_known, mifa, fedvarp]]}
    each: [task, availability]
    published: null
    unit: points
  FP-strongest:
    headline: Lead over FedVARP and known p (cyclic participation)
    source: Figures 7 and 10, text of 7.1
    quote: obtains even better accuracy than FedKnown … FedSWE surpasses MIFA and FedVARP
    text: FedSWE with k = 100 outperforms FedAvg with known probabilities and FedVARP
    experiment: periodic
    statistic: {kind: ordering, order: [fedswe_km, [fedavg_known, fedvarp]]}
    each: [task, availability]
    published: null
    unit: points
    note: the part of FP-order about the two strongest baselines of Table 2 on CIFAR-10
  FP-interpolation:
    headline: Gain from interpolation under cyclic participation
    role: reason
    source: Figures 7 and 10, text of 7.1
    quote: interpolation is necessary for information diffusion over rounds under periodic unavailability
    text: Interpolation is needed under cyclic participation, so k = 100 does better than k = 0
    experiment: periodic
    statistic: {kind: gain, method: fedswe_km, baseline: fedswe_k0}
    each: [task, availability]
    published: null
    unit: points
  FP-best-peak:
    source: text of 7.1
    quote: For baseline algorithms on the SVHN data set, FedKnown attains the best peak accuracy
    text: Of the baselines on SVHN, FedAvg with known probabilities attains the best peak accuracy
    experiment: periodic
    statistic: {kind: ordering, order: [fedavg_known, [fedavg_active, gfedavg, fedau, mifa, fedvarp]]}
    measure: {kind: largest, metric: accuracy}
    where: {task: svhn_long}
    published: null
    unit: points
  FP-smooth:
    source: text of 7.1
    quote: most of the algorithms, including our conference version … suffer from the challenging periodic non-stationary dynamics and experience high fluctuations
    text: FedSWE with k = 100 has smoother trajectories than with k = 0, FedAvg (active or known p) and FedAU
    experiment: periodic
    statistic: {kind: ordering, order: [[fedswe_k0, fedavg_active, fedau, fedavg_known], fedswe_km]}
    measure: &jumps {kind: jumps, metric: accuracy, apart: 2}
    ratio: true
    published: null
    unit: ×
    note: &smooth standard deviation of the changes from one turn of a group to its next, over the second half of a run
  FP-smoothest:
    source: text of 7.1
    quote: FedVARP and gFedAvg yield the smoothest curves yet with less accurate predictions
    text: Of the baselines on SVHN, FedVARP and gFedAvg yield the smoothest curves
    experiment: periodic
    statistic: {kind: ordering, order: [[fedavg_active, fedau, fedavg_known, mifa], [fedvarp, gfedavg]]}
    measure: *jumps
    ratio: true
    where: {task: svhn_long}
    published: null
    unit: ×
    note: *smooth
  # A larger k divides the effective learning rate by (m + k) / m. Short runs would show little else, so scale paper decides.
  FP-peak:
    source: captions of Figures 8 and 11
    quote: we observe an initial increase in test accuracy, followed by a decline
    text: Test accuracy rises and then falls with k, peaking around k = m = 100
    experiment: interpolation
    scale: paper
    statistic: {kind: peak, method: fedswe, factor: rule.k, at: 100}
    each: [task, availability]
    published: null
    unit: points
    note: better than at every k that is not next to 100 on the grid
  FP-speed:
    source: captions of Figures 9 and 12
    quote: a slight speedup in the beginning but a significant slowdown after
    text: To 40 % test accuracy there is a slight speed-up up to k = m (in rounds, k = 0 over k = 100)
    experiment: interpolation
    scale: paper
    statistic: {kind: change, method: fedswe, factor: rule.k, base: 100, level: 0}
    measure: {kind: first_round, target: 40}
    ratio: true
    each: [task, availability]
    published: null
    unit: ×
  FP-slowdown:
    source: captions of Figures 9 and 12
    quote: a slight speedup in the beginning but a significant slowdown after
    text: Beyond k = m there is a significant slowdown (in rounds, k = 1000 over k = 100)
    experiment: interpolation
    scale: paper
    statistic: {kind: change, method: fedswe, factor: rule.k, base: 100, level: 1000}
    measure: {kind: first_round, target: 40}
    ratio: true
    each: [task, availability]
    published: null
    unit: ×
  # --- Table 6: learning rates chosen after 500 rounds
  F6-fedswe:
    source: Table 6
    text: FedSWE's best initial learning rate is 0.1 on every data set
    experiment: local_rates
    statistic: {kind: peak, method: fedswe_k0, factor: training.learning_rate, at: 0.1}
    where: {server_learning_rate: 1.0}
    each: [task]
    published: null
    unit: points
    note: better than at every rate that is not next to it on the grid; the table does not name k, here it is 0
  F6-active:
    source: Table 6
    text: The best initial learning rate of FedAvg over active clients is 0.05
    experiment: local_rates
    statistic: {kind: peak, method: fedavg_active, factor: training.learning_rate, at: 0.05}
    where: {server_learning_rate: 1.0}
    each: [task]
    published: null
    unit: points
    note: better than at every rate that is not next to it on the grid
  F6-server:
    source: Table 6
    text: The best global learning rate is 1 for FedSWE and for FedAvg
    experiment: server_rates
    statistic: {kind: peak, method: [fedswe_k0, fedavg_active], factor: server_learning_rate, at: 1.0}
    where: {training.learning_rate: [0.1, 0.05]}
    each: [task]
    published: null
    unit: points
    note: better than at every rate that is not next to it on the grid
  # --- The released code of the conference version. It lacks k > 0 and some algorithms
  FR-order:
    source: Table 2
    text: FedSWE (k = 0) outperforms FedAvg over active clients and FedAU on SVHN, sine (least lead 3.1)
    experiment: protocols
    statistic: {kind: ordering, order: [fedswe_k0, [fedavg_active, fedau]]}
    where: {availability: sine}
    published: 3.1
    least: true
    unit: points
  FR-mifa:
    source: Table 2
    text: FedSWE (k = 0) outperforms MIFA on SVHN, sine (1.5)
    experiment: protocols
    statistic: {kind: gain, method: fedswe_k0, baseline: mifa}
    where: {availability: sine}
    published: 1.5
    unit: points
  # --- Theory
  FT-bias:
    source: Example 2
    quote: illustrates how the heterogeneity in … affects the expected output of FedAvg
    text: Unequal availability biases FedAvg away from the minimiser
    finding: {check: fedavg_bias, statement: Unequal availability biases}
    published: null
    unit: E[x]
  FT-bias-value:
    source: Figure 2
    text: FedAvg's expected output is the closed form behind the figure
    finding: {check: fedavg_bias, statement: FedAvg's expected output is}
    published: null
    unit: E[x]
  FT-echo:
    source: Proposition 4
    quote: the total number of innovations echoed is the same for all active clients for any given round
    text: The echoes of a client sum to R whenever it is available in round R − 1
    finding: {check: echoing, statement: The echoes of a client sum to R}
    published: null
    unit: exceptions
  FT-absence:
    source: Lemma 7
    text: The moments of a client's absence stay below their bounds, under every dynamics
    finding: {check: echoing, statement: "E["}
    published: null
    unit: rounds
  FT-memory:
    source: text of 7.1
    quote: MIFA and FedVARP, which both require heavy memory … the interpolation in FedSWE only requires light memory
    text: The server needs memory of one model for FedSWE, and of a model for every client for MIFA and FedVARP
    finding: {check: memory, statement: The server keeps}
    published: null
    unit: models
  FT-speed-up:
    source: Corollary 14 and Remark 15
    quote: we achieve the desired linear speedup property with respect to the number of local steps … and the number of clients
    text: With all clients available, FedSWE has a linear speed-up in the number of clients and of local steps
    finding: {check: speed_up, statement: Linear speed-up}
    published: -0.5
    within: 0.1
    unit: exponent
  FT-rho-falls:
    source: Example 16, Figure 4
    quote: The results match our hypothesis that the spectral norm
    text: The spectral norm ρ_k decreases in k
    finding: {check: mixing, statement: ρ_k decreases in k}
    published: null
    unit: change of ρ
  FT-rho-available:
    source: Example 16
    quote: We expect to see a smaller spectral norm when clients are more frequently available
    text: ρ_k is smaller when clients are more frequently available
    finding: {check: mixing, statement: "ρ_k is smaller"}
    published: null
    unit: change of ρ
  FT-rho-fusion:
    source: Example 16
    quote: leads to worse information fusion, i.e., a smaller spectral norm
    misprint: Figure 4 and Lemma 5, where a larger norm means worse fusion
    text: Worse information fusion means a smaller ρ_k
    finding: {check: mixing, statement: Worse information fusion}
    published: null
    unit: ρ
  FT-rho-limit:
    source: Section 6.5.1
    quote: matrix will be dominated by the virtual clients, approaching a scaled all-one matrix
    text: ρ_k ≈ 0 for k → ∞
    finding: {check: mixing, statement: ρ_k ≈ 0}
    published: 0
    unit: ρ
  FT-bound:
    source: Lemma 11, (20)
    text: For P = 1, ρ_k is at most (20) as printed
    finding: {check: mixing, statement: "ρ_k ≤ (20) as printed"}
    published: null
    unit: ρ
  FT-bound-general:
    source: Lemma 11, (21)
    text: ρ_k is at most (21), for P = 1 and P > 1
    finding: {check: mixing, statement: "(21) bounds ρ_k"}
    published: null
    unit: ρ
  FT-limit:
    source: Proposition 17 (ii)
    text: Without interpolation the squared gradient norm tends to (30)
    finding: {check: interpolation, statement: Without interpolation ‖∇F(x)‖² tends to}
    published: null
    unit: square norm
  FT-optimum:
    source: Figure 5(b) and (d)
    quote: recovers the global minimizer with interpolation … and allows clients to reach a consensus
    text: "With interpolation (k = 1) it reaches the optimum, and clients a consensus"
    finding: {check: interpolation, statement: "k = 1: the"}
    published: 0
    unit: gradient
  FT-window:
    source: Section 7.1, (31) and (32)
    misprint: caption of Figure 6, where every period has 50 rounds
    text: Both groups have half of each window
    finding: {check: slips, statement: Both groups have half}
    published: 50
    unit: rounds
  FT-average:
    source: Section 5.2, (6)
    misprint: Algorithm 1
    text: The update (6) is an average of the clients' models and x^t
    finding: {check: slips, statement: "The update is an average of the clients' models and x^t: (6) as printed"}
    published: 1
    unit: sum of weights
  FT-alpha:
    source: Appendix H.3
    quote: clients’ local data becomes more heterogeneous when
    misprint: Section 7.1, where α = 0.1 makes highly heterogeneous data, and Table 9
    text: Local data become more heterogeneous when α increases
    finding: {check: slips, statement: Local data become more heterogeneous}
    published: null
    unit: distance

dflaa:
  # --- Table III and Section VI-A: methods by loss, under the protocol of the released code.
  # FedAvg has a claim of its own: it never receives a whole model, so it trains alone at any loss.
  D3-emnist-50:
    headline: Lead over SWIFT when half of all packets are lost
    role: lead
    source: VI-A, Table III
    quote: &ahead outperforming the next-best method (SWIFT) by 5.91 pp and 12.18 pp, respectively
    text: On EMNIST at 50 % loss DFL-AA is 5.91 points ahead of SWIFT
    experiment: loss
    statistic: {kind: gain, method: dflaa, baseline: swift}
    where: {task: emnist, links.loss: 0.5}
    published: 5.91
    unit: points
  D3-order:
    headline: Smallest lead over a baseline in the settings run
    role: lead
    source: VI-A, Table III
    quote: DFL-AA achieves the highest accuracy in every configuration across both datasets.
    text: DFL-AA is ahead of SWIFT, AD-PSGD and Soft-DSGD at every loss and on both data sets
    experiment: loss
    statistic: {kind: ordering, order: [dflaa, &baselines [swift, ad_psgd, soft_dsgd]]}
    where: {links.loss: &lossy [0.1, 0.2, 0.3, 0.5]}
    each: [task, links.loss]
    published: null
    unit: points
  D3-loss:
    source: VI-A, Table III
    quote: &metrics DFL-AA emerges as the best solution across different channel loss levels on every metric, including accuracy, loss, and AUC
    text: DFL-AA has the lowest test loss at every loss and on both data sets
    experiment: loss
    statistic: {kind: ordering, order: [*baselines, dflaa]}
    measure: {kind: final, metric: loss}
    where: {links.loss: *lossy}
    each: [task, links.loss]
    published: null
    unit: nats
  D3-auc:
    source: VI-A, Table III
    quote: *metrics
    text: DFL-AA has the largest area under the accuracy curve at every loss and on both data sets
    experiment: loss
    statistic: {kind: ordering, order: [dflaa, *baselines]}
    measure: {kind: area, metric: accuracy}
    where: {links.loss: *lossy}
    each: [task, links.loss]
    published: null
    unit: "% · s"
  D3-growing:
    source: VI-A, Table III
    quote: As loss increases, the advantage of DFL-AA grows monotonically
    text: DFL-AA's lead over the next best, SWIFT, grows with every step of loss
    experiment: loss
    statistic: {kind: steps, method: dflaa, baseline: swift, factor: links.loss}
    where: {links.loss: *lossy}
    each: [task]
    published: null
    unit: points
  D3-cifar10-50:
    source: VI-A, Table III
    quote: *ahead
    text: On CIFAR-10 at 50 % loss DFL-AA is 12.18 points ahead of SWIFT
    experiment: loss
    statistic: {kind: gain, method: dflaa, baseline: swift}
    where: {task: cifar10, links.loss: 0.5}
    published: 12.18
    unit: points
  # The paper explains why Soft-DSGD is behind: its only remedy for losses is local fill, and that fails when nodes are
  # asynchronous. If that is the reason, Soft-DSGD is also behind when it averages as the text defines it. If it is behind
  # only as released, the reason is something else in that code.
  D3-local-fill:
    headline: Lead of SWIFT and AD-PSGD over Soft-DSGD
    source: VI-A, VI-B
    quote: validating that local-fill reconstruction alone cannot be robust in asynchronous environments
    text: Soft-DSGD, which has nothing but local fill against losses, is behind SWIFT and AD-PSGD when nodes are asynchronous
    experiment: loss
    statistic: {kind: ordering, order: [[swift, ad_psgd], soft_dsgd]}
    where: {links.loss: *lossy}
    each: [task, links.loss]
    published: null
    unit: points
    note: D3-local-fill-text tests the paper's reason, with Soft-DSGD as the text defines it
  D3-local-fill-text:
    headline: Lead of SWIFT and AD-PSGD over Soft-DSGD as described
    source: VI-A, VI-B
    quote: validating that local-fill reconstruction alone cannot be robust in asynchronous environments
    text: Soft-DSGD is also behind SWIFT and AD-PSGD when it averages over in-neighbours, as the text defines it
    experiment: soft_dsgd
    statistic: {kind: ordering, order: [[swift, ad_psgd], soft_dsgd]}
    each: [links.loss]
    published: null
    unit: points
  D3-fedavg:
    source: VI-A
    quote: FedAvg, which simply drops partial updates, remains a lower bound
    text: FedAvg, which never receives a complete model, is behind every other method
    experiment: loss
    statistic: {kind: ordering, order: [[dflaa, swift, ad_psgd, soft_dsgd], fedavg_drop]}
    where: {links.loss: *lossy}
    each: [task, links.loss]
    published: null
    unit: points
  D3-fedavg-30:
    source: VI-B, Figure 4
    quote: FedAvg remains below 30% throughout the runtime
    text: On EMNIST FedAvg remains below 30 %
    experiment: loss
    scale: paper
    statistic: {kind: value, method: fedavg_drop}
    measure: {kind: largest, metric: accuracy}
    where: {task: emnist, links.loss: *lossy}
    each: [links.loss]
    says: at most
    published: 30
    unit: "%"
    note: with the study's margin, since the paper's own curve reaches 30.03 %
  D3-reaches-70:
    source: VI-B, Figure 4
    quote: &reaches DFL-AA reaches 70% accuracy, while all other baselines fail to reach that level at that loss level
    text: On EMNIST at 50 % loss DFL-AA reaches 70 %
    experiment: loss
    scale: paper
    statistic: {kind: value, method: dflaa}
    measure: {kind: largest, metric: accuracy}
    where: {task: emnist, links.loss: 0.5}
    says: at least
    within: 0
    published: 70
    unit: "%"
  D3-others-fail:
    source: VI-B, Figure 4
    quote: *reaches
    text: On EMNIST at 50 % loss all other baselines fail to reach 70 %
    experiment: loss
    scale: paper
    statistic: {kind: value, method: &everyone [swift, ad_psgd, soft_dsgd, fedavg_drop]}
    measure: {kind: largest, metric: accuracy}
    where: {task: emnist, links.loss: 0.5}
    says: at most
    within: 0
    published: 70
    unit: "%"
  D3-consensus:
    source: VI-B, Figure 5
    quote: DFL-AA achieves strictly lower consensus distance than all baselines across all loss levels and both datasets.
    text: DFL-AA has a lower consensus distance than SWIFT, AD-PSGD and Soft-DSGD at every loss
    experiment: loss
    statistic: {kind: ordering, order: [*baselines, dflaa]}
    measure: {kind: final, metric: consensus_distance}
    ratio: true
    where: {links.loss: *lossy}
    each: [task, links.loss]
    published: null
    unit: ×
  # Accuracy lost from 10 to 50 % loss, at the end of full runs. Early in a run it is more, also in the published curves.
  D3-drop-emnist: &drop
    source: VI-B
    quote: &degrades DFL-AA degrades by only 1.67 pp on EMNIST and 1.08 pp on CIFAR-10
    text: On EMNIST DFL-AA loses only 1.67 points from 10 to 50 % loss
    experiment: loss
    scale: paper
    statistic: {kind: change, method: dflaa, factor: links.loss, base: 0.5, level: 0.1}
    where: {task: emnist}
    says: at most
    published: 1.67
    unit: points
  D3-drop-cifar10: {<<: *drop, text: On CIFAR-10 DFL-AA loses only 1.08 points from 10 to 50 % loss, where: {task: cifar10}, published: 1.08}
  D3-drop-swift-emnist: &drop_swift
    source: VI-B
    quote: the next-best method SWIFT degrades by 4.75 pp and 4.5 pp, respectively
    text: On EMNIST SWIFT loses 4.75 points from 10 to 50 % loss
    experiment: loss
    scale: paper
    statistic: {kind: change, method: swift, factor: links.loss, base: 0.5, level: 0.1}
    where: {task: emnist}
    published: 4.75
    unit: points
  D3-drop-swift-cifar10: {<<: *drop_swift, text: On CIFAR-10 SWIFT loses 4.5 points from 10 to 50 % loss, where: {task: cifar10}, published: 4.5}
  D3-relative:
    source: VI-B
    quote: The reduction in accuracy, along with an increase in channel loss, is minimal in DFL-AA compared to the best baseline.
    text: DFL-AA loses less than SWIFT from 10 to 50 % loss on every data set (least difference 3.08, from both drops)
    experiment: loss
    scale: paper
    statistic: {kind: change, method: dflaa, baseline: swift, factor: links.loss, base: 0.1, level: 0.5}
    each: [task]
    published: 3.08
    least: true
    unit: points
  # --- The gain of each factor. The paper infers it from the lead over SWIFT, but SWIFT also weighs a node's own model
  # differently. These rules isolate the factors. Soft-DSGD, under the paper's protocol, is DFL-AA without either.
  D3-ipw:
    headline: Extra gain of inverse weighting from 10 to 50 % loss
    role: reason
    source: VI-B
    quote: confirming that IPW correction becomes proportionally more effective as channel quality worsens
    text: Inverse probability weighting adds more accuracy at 50 % loss than at 10 %
    experiment: ablation
    statistic: {kind: change, method: ipw_only, baseline: soft_dsgd, factor: links.loss, base: 0.1, level: 0.5}
    each: [task]
    published: null
    unit: points
    note: the paper infers it from the lead over SWIFT, which also weighs a node's own model differently; these runs isolate the factor
  D3-weights:
    headline: Smallest gain from its weights over plain averaging
    role: reason
    source: VI-A, Table III
    quote: DFL-AA achieves the highest accuracy in every configuration across both datasets.
    text: DFL-AA is ahead of Soft-DSGD as the text defines it, which is DFL-AA without both factors, at 10 and at 50 % loss
    experiment: soft_dsgd
    statistic: {kind: gain, method: dflaa, baseline: soft_dsgd}
    each: [links.loss]
    published: null
    unit: points
  D3-necessary:
    source: Section V
    quote: We prove that the two components of DFL-AA’s weight formula (6) are each necessary
    text: Each of the two factors is needed, so DFL-AA is ahead of either alone
    experiment: ablation
    statistic: {kind: ordering, order: [dflaa, [ipw_only, aoi_only]]}
    where: {links.loss: *lossy}
    published: null
    unit: points
    note: the paper shows no such runs
  D3-necessary-unequal:
    source: Section V
    quote: We prove that the two components of DFL-AA’s weight formula (6) are each necessary
    text: On links that lose 5 to 50 %, too, DFL-AA is ahead of either factor alone
    experiment: ablation_unequal
    statistic: {kind: ordering, order: [dflaa, [ipw_only, aoi_only]]}
    published: null
    unit: points
    note: the paper shows no such runs; only on unequal links can inverse weighting favour one neighbour over another
  D3-product:
    source: V-D
    quote: The IPW and AoI factors must be combined multiplicatively rather than additively.
    text: The product of the two factors is better than their sum
    experiment: ablation
    statistic: {kind: gain, method: dflaa, baseline: dflaa_additive}
    where: {links.loss: *lossy}
    published: null
    unit: points
    note: the paper argues for it and shows no such runs
  # --- Accuracies that the text names, in the paper's setting only, within ±2 points (our choice)
  D3-cell-emnist-10: &dcell
    source: VI-A and VI-B
    quote: *degrades
    text: Accuracy of DFL-AA on EMNIST, 10 % loss (73.19 and 1.67)
    experiment: loss
    scale: paper
    statistic: {kind: value, method: dflaa}
    where: {task: emnist, links.loss: 0.1}
    says: about
    within: 2
    published: 74.86
    unit: "%"
  D3-cell-emnist-50: {<<: *dcell, source: VI-A, quote: &reaching reaching 73.19% on EMNIST and 49.39% on CIFAR-10, text: "Accuracy of DFL-AA on EMNIST, 50 % loss", where: {task: emnist, links.loss: 0.5}, published: 73.19}
  D3-cell-cifar10-10: {<<: *dcell, source: VI-A, quote: CIFAR-10 experiments in this setting achieve only the highest accuracy of 50.47%, text: "Accuracy of DFL-AA on CIFAR-10, 10 % loss", where: {task: cifar10, links.loss: 0.1}, published: 50.47}
  D3-cell-cifar10-50: {<<: *dcell, source: VI-A, quote: *reaching, text: "Accuracy of DFL-AA on CIFAR-10, 50 % loss", where: {task: cifar10, links.loss: 0.5}, published: 49.39}
  D3-cell-swift-emnist-10: &scell {<<: *dcell, quote: *ahead, text: "Accuracy of SWIFT on EMNIST, 10 % loss (73.19 − 5.91 + 4.75)", statistic: {kind: value, method: swift}, published: 72.03}
  D3-cell-swift-emnist-50: {<<: *scell, source: VI-A, text: "Accuracy of SWIFT on EMNIST, 50 % loss (73.19 − 5.91)", where: {task: emnist, links.loss: 0.5}, published: 67.28}
  D3-cell-swift-cifar10-10: {<<: *scell, source: VI-E, quote: "versus the next-best baseline (SWIFT) at 40.4% and 41.71%, respectively", text: "Accuracy of SWIFT on CIFAR-10, 10 % loss", where: {task: cifar10, links.loss: 0.1}, published: 41.71}
  D3-cell-swift-cifar10-50: {<<: *scell, source: VI-A, text: "Accuracy of SWIFT on CIFAR-10, 50 % loss (49.39 − 12.18)", where: {task: cifar10, links.loss: 0.5}, published: 37.21}
  # --- Section VI-C, Figure 6: number of nodes
  D6-order:
    source: VI-C, Figure 6
    quote: DFL-AA maintains its advantage across all node counts on both datasets.
    text: DFL-AA keeps its advantage at 20, 40 and 80 nodes on both data sets
    experiment: nodes
    statistic: {kind: ordering, order: [dflaa, *everyone]}
    each: [task]
    published: null
    unit: points
  D6-consensus:
    source: VI-C, Figure 6
    quote: Consensus distance for DFL-AA remains consistently below all baselines across all scales
    text: DFL-AA's consensus distance is below all baselines at every number of nodes
    experiment: nodes
    statistic: {kind: ordering, order: [*everyone, dflaa]}
    measure: {kind: final, metric: consensus_distance}
    ratio: true
    each: [task]
    published: null
    unit: ×
  D6-fewer-emnist: &slightly
    source: VI-C, Figure 6
    quote: absolute accuracy decreases slightly across all methods
    text: "On EMNIST 80 nodes in place of 20 change the accuracy of DFL-AA, SWIFT and AD-PSGD little (read as less than 3 points)"
    experiment: nodes
    statistic: {kind: change, method: [dflaa, swift, ad_psgd], factor: task, base: emnist_80, level: emnist}
    says: about
    within: 3
    published: 0
    unit: points
    note: the text speaks of a decrease, but in the figure these three gain 0.5 to 1.9 points
  D6-fewer-cifar10:
    <<: *slightly
    text: On CIFAR-10 80 nodes in place of 20 cost DFL-AA, SWIFT and AD-PSGD at most 7.1 points
    statistic: {kind: change, method: [dflaa, swift, ad_psgd], factor: task, base: cifar10_80, level: cifar10}
    says: at most
    within: 2
    published: 7.1
    note: the bound is read from the figure, in which these three lose 5.1 to 7.1 points
  D6-collapse-emnist: &collapse
    source: VI-C, Figure 6
    quote: accuracy collapses at 40 and 80 nodes on both datasets
    text: On EMNIST FedAvg falls more than DFL-AA, SWIFT and AD-PSGD from 20 nodes to 40 and to 80
    experiment: nodes
    statistic: {kind: change, method: [dflaa, swift, ad_psgd], baseline: fedavg_drop, factor: task, base: emnist, level: [emnist_40, emnist_80]}
    published: null
    unit: points
  D6-collapse-cifar10:
    <<: *collapse
    text: On CIFAR-10 FedAvg loses accuracy from 20 to 80 nodes
    statistic: {kind: change, method: fedavg_drop, factor: task, base: cifar10_80, level: cifar10}
    note: in the figure it loses 7.2 points, hardly more than AD-PSGD, so it is not compared with the others
  D6-soft-emnist: &soft
    source: VI-C, Figure 6
    quote: another notable performance degradation for Soft-DSGD as the node count increases
    text: On EMNIST Soft-DSGD falls more than SWIFT from 20 to 80 nodes
    experiment: nodes
    statistic: {kind: change, method: swift, baseline: soft_dsgd, factor: task, base: emnist, level: emnist_80}
    published: null
    unit: points
  D6-soft-cifar10: {<<: *soft, text: On CIFAR-10 Soft-DSGD falls more than SWIFT from 20 to 80 nodes, statistic: {kind: change, method: swift, baseline: soft_dsgd, factor: task, base: cifar10, level: cifar10_80}}
  # --- Section VI-D, Table IV: topologies
  D4-complete:
    source: VI-D, Table IV
    quote: On the fully connected graph, Soft-DSGD achieves the second-highest accuracy on both datasets, only being defeated by DFL-AA.
    text: On the complete graph Soft-DSGD is second, only defeated by DFL-AA
    experiment: topology
    statistic: {kind: ordering, order: [dflaa, soft_dsgd, [swift, ad_psgd, fedavg_drop]]}
    where: {topology: complete}
    each: [task]
    published: null
    unit: points
  D4-tiny:
    source: VI-D, Table IV
    quote: The gap is tiny
    text: On the complete graph the gap between DFL-AA and Soft-DSGD is tiny (read as less than 1 point)
    experiment: topology
    statistic: {kind: gain, method: dflaa, baseline: soft_dsgd}
    where: {topology: complete}
    each: [task]
    says: about
    within: 1
    published: 0
    unit: points
  D4-ring:
    source: VI-D, Table IV
    quote: DFL-AA maintains parity with SWIFT and AD-PSGD on this topology
    text: On the ring DFL-AA maintains parity with SWIFT and AD-PSGD (read as within 1 point)
    experiment: topology
    statistic: {kind: gain, method: [swift, ad_psgd], baseline: dflaa}
    where: {topology: ring}
    each: [task]
    says: about
    within: 1
    published: 0
    unit: points
  D4-ring-all:
    source: VI-D, Table IV
    quote: In the ring topology, all methods suffer significant accuracy degradation due to poor network connectivity
    text: On the ring all methods lose accuracy against the random graph
    experiment: topology
    statistic: {kind: change, method: [dflaa, swift, ad_psgd, soft_dsgd], factor: topology, base: ring, level: random}
    each: [task]
    published: null
    unit: points
    note: without FedAvg, which trains alone on every graph at 10 % loss
  # --- Section VI-E, Figures 7 and 8
  D7-alpha:
    source: VI-E, Figure 7
    quote: the heterogeneity of the data distribution decreases, helping each node achieve higher accuracy
    text: Accuracy rises with α (DFL-AA)
    experiment: heterogeneity
    statistic: {kind: steps, method: dflaa, factor: partition.alpha}
    published: null
    unit: points
  D7-gap:
    source: VI-E, Figure 7
    quote: the gap between DFL-AA and other baselines decreases with higher … values (lower data heterogeneity)
    text: The gap between DFL-AA and the other baselines decreases with α
    experiment: heterogeneity
    statistic: {kind: trend, method: dflaa, baseline: swift, factor: partition.alpha, falling: true}
    published: null
    unit: points
    note: over SWIFT, the next best
  D7-order:
    source: VI-E, Figure 7
    quote: DFL-AA still manages to outperform other baselines by a clear margin
    text: DFL-AA still outperforms the other baselines by a clear margin at α = 0.5 and 1.0
    experiment: heterogeneity
    statistic: {kind: ordering, order: [dflaa, *everyone]}
    where: {partition.alpha: [0.5, 1.0]}
    each: [partition.alpha]
    published: null
    unit: points
  D8-links:
    source: VI-E, Figure 8
    quote: outperforming the next-best baseline (SWIFT, 40.6%) by 9.1 pp
    text: Over links that lose 5 to 50 % DFL-AA outperforms the next best (SWIFT) by 9.1 points
    experiment: links
    statistic: {kind: gain, method: dflaa, baseline: swift}
    where: {links: unlike}
    published: 9.1
    unit: points
  D8-links-cost:
    source: VI-E, Figure 8
    quote: &links DFL-AA achieves 49.7% final accuracy, only 0.77 pp below its best homogeneous result
    text: Over links that lose 5 to 50 % DFL-AA is only 0.77 points below its result on links that all lose 10 %
    experiment: links
    scale: paper
    statistic: {kind: change, method: dflaa, factor: links, base: unlike, level: alike}
    says: at most
    published: 0.77
    unit: points
  D8-links-cell:
    source: VI-E, Figure 8
    quote: *links
    text: Accuracy of DFL-AA over links that lose 5 to 50 %
    experiment: links
    scale: paper
    statistic: {kind: value, method: dflaa}
    where: {links: unlike}
    says: about
    within: 2
    published: 49.7
    unit: "%"
  D8-resnet:
    source: VI-E, Figure 8
    quote: &resnet achieving 43.9% with ResNet-18 and 50.47% with the CNN, versus the next-best baseline (SWIFT) at 40.4% and 41.71%, respectively
    text: With ResNet-18 DFL-AA is 3.5 points ahead of the next best (SWIFT)
    experiment: resnet
    statistic: {kind: gain, method: dflaa, baseline: swift}
    published: 3.5
    unit: points
  D8-resnet-order:
    source: VI-E, Figure 8
    quote: Crucially, the relative ranking of methods is preserved
    text: "With ResNet-18 the methods rank as with the CNN: DFL-AA, SWIFT, AD-PSGD, Soft-DSGD, FedAvg"
    experiment: resnet
    statistic: {kind: ordering, order: [dflaa, swift, ad_psgd, soft_dsgd, fedavg_drop]}
    published: null
    unit: points
    note: the ranking of the CNN is that of the paper's Figure 4 at 10 % loss
  D8-resnet-cell:
    source: VI-E, Figure 8
    quote: *resnet
    text: Accuracy of DFL-AA with ResNet-18
    experiment: resnet
    scale: paper
    statistic: {kind: value, method: dflaa}
    says: about
    within: 2
    published: 43.9
    unit: "%"
  # --- Section VI-F, Tables V and VI, Figure 9
  D5-stable:
    source: VI-F, Table V
    quote: &stable Accuracy is stable across the range … with the peak at … (74.89%)
    text: Accuracy is stable for τ from 3 to 15
    experiment: tau
    statistic: {kind: change, method: dflaa, factor: rule.tau, base: 5, level: [3, 10, 15]}
    says: about
    published: 0
    unit: points
  D5-small:
    source: VI-F, Table V
    quote: slightly overpenalizes stale updates, reducing accuracy by 0.87 pp relative to the peak
    text: τ = 1 costs 0.87 points against the best, τ = 10
    experiment: tau
    statistic: {kind: change, method: dflaa, factor: rule.tau, base: 1, level: 10}
    published: 0.87
    unit: points
  D5-large:
    source: VI-F, Table V
    quote: also degrades accuracy as the AoI weight approaches uniformity
    text: A very large τ degrades accuracy, too (20 against 10)
    experiment: tau
    statistic: {kind: change, method: dflaa, factor: rule.tau, base: 20, level: 10}
    published: null
    unit: points
  D5-cell:
    source: VI-F, Table V
    quote: *stable
    text: Accuracy of DFL-AA on EMNIST with τ = 10
    experiment: tau
    scale: paper
    statistic: {kind: value, method: dflaa}
    where: {rule.tau: 10}
    says: about
    within: 2
    published: 74.89
    unit: "%"
  DS-levels:
    source: VI-F, Table VI
    quote: Accuracy degrades gracefully as staleness increases.
    text: Accuracy degrades as staleness increases, from level to level
    experiment: staleness
    statistic: {kind: steps, method: dflaa, factor: speeds, level: [low, medium, high], falling: true}
    published: null
    unit: points
  DS-graceful:
    source: VI-F, Table VI
    quote: A 0.87 s increase in mean AoI reduces accuracy by only 1.81 pp
    text: From the lowest to the highest staleness DFL-AA loses only 1.81 points
    experiment: staleness
    scale: paper
    statistic: {kind: change, method: dflaa, factor: speeds, base: high, level: low}
    says: at most
    published: 1.81
    unit: points
  DS-age-low: &age
    source: VI-F, Tables V and VI
    quote: "three staleness levels (mean AoI: 1.09, 1.38, 1.96 s)"
    text: The mean age of information is 1.09 s at the lowest staleness
    finding: {check: message_age, statement: "Nodes due every 0.5 / 1 / 2 s"}
    published: 1.09
    unit: s
  DS-age-medium: {<<: *age, text: The mean age of information is 1.38 s at the medium staleness, finding: {check: message_age, statement: "Nodes due every 0.5 / 1 / 3.5 s"}, published: 1.38}
  DS-age-high: {<<: *age, text: The mean age of information is 1.96 s at the highest staleness, finding: {check: message_age, statement: "Nodes due every 0.2 / 1 / 5 s"}, published: 1.96}
  D9-centred:
    source: VI-F, Figure 9
    quote: a true reception rate of … 0.8 … yield estimates centered on the true rate throughout training
    text: For every β the estimated reception rate is centred on the true one, 0.8
    finding: {check: reception_rate, statement: For every β the estimate is centred}
    published: 0.8
    unit: share
  D9-oscillation:
    source: VI-F, Figure 9
    quote: exhibits roughly 5× wider oscillations around the true value
    text: β = 0.30 has roughly 5 times wider oscillations than β = 0.01
    finding: {check: reception_rate, statement: The estimate swings}
    published: 5
    unit: ×
  # --- Theory
  DT-prop1:
    source: V-A, Proposition 1
    quote: local filling scales this direction by … rather than its ideal coefficient
    text: Local fill scales the update direction by the link's reception rate
    finding: {check: local_fill, statement: "E[ŵ_j − w_i] = q"}
    published: null
    unit: coefficient
  DT-prop2:
    source: V-B, Proposition 2
    quote: push-sum weight variables drain geometrically under chunk-level loss
    text: Push-sum's weights drain geometrically under chunk loss
    finding: {check: push_sum_drain, statement: The weights' sum drains geometrically}
    published: null
    unit: share left
  DT-thm1:
    source: V-C, Theorem 1
    quote: We prove that DFL-AA removes the … coefficient distortion in expectation, weighting each neighbor purely by AoI freshness
    text: With the true rate the numerator's coefficient is free of q
    finding: {check: inverse_weighting, statement: "The numerator's coefficient is exp(−AoI/τ), free of q: true q"}
    published: null
    unit: coefficient
  DT-remark:
    source: V-C, remark after Theorem 1
    quote: the bias cancellation is approximate, leaving a residual … so the residual vanishes asymptotically
    text: With a tracked rate the numerator's coefficient is free of q but for a residual that vanishes
    finding: {check: inverse_weighting, statement: "The numerator's coefficient is exp(−AoI/τ), free of q: estimated"}
    published: null
    unit: coefficient
  DT-denominator:
    source: V-C
    quote: The denominator serves only as a normalization factor that adjusts the update magnitude.
    text: The q in the denominator does not bring the bias back between neighbours
    finding: {check: inverse_weighting, statement: Neighbours count by their age alone}
    published: null
    unit: share
