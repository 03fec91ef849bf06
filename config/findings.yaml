# What the report of the recorded runs and the terminal say about each paper: study → findings → sentences.
# No number or verdict of ours is written here. A sentence names what it is about, and runs fill its {placeholders}.
# It is left out if those runs are missing. If its `when` is not met, `otherwise` takes its place, or it is left out.
# If it quotes a result that includes diverged runs, a sentence that says so is added.
# workflow/outagefl/study/formats/findings.py lists the keys, and analysis/wording/findings.py the placeholders.

sfg:
  - says:
      - claim: S3
        text: SFG-Cut is {lead} DFedAvg, on average over {settings} ({interval}).
      - claim: S3
        when: favourable settings
        text: "These include some of its best: the paper reports a gain of {published} for them, and {overall} for all settings."
        otherwise: For these settings, the paper reports a gain of {published}.
    caveat:
      - claim: S3
        when: favourable settings
        text: We tested its gain in {settings}, and they favour the method.
        otherwise: We tested its gain in {settings}.
  - says:
      - scores: {experiment: main, task: cifar10, availability: bursty_0.8}
        text: On CIFAR-10 under heavy bursty outages, our {count} rules with a published accuracy lie {distance} it.
    details:
      - scores: {experiment: main, task: cifar10, availability: bursty_0.8}
        text: In this setting, named bursty 0.8, clients are offline in 80 % of the rounds.
      - scores: {experiment: main, task: cifar100, availability: bursty_0.8}
        text: On CIFAR-100, our {count} such rules lie {distance} the published values.
  - says:
      - scores: {experiment: main, task: cifar10, availability: bursty_0.8, method: sfg_cut}
        against: {method: limited_merge}
        when: tie
        text: As in the paper, the older baseline of limited merging ties SFG-Cut ({size} apart on CIFAR-10 under heavy bursty outages).
        otherwise: On CIFAR-10 under heavy bursty outages, SFG-Cut is {lead} limited merging, an older baseline ({interval}).
    caveat:
      - scores: {experiment: main, task: cifar10, availability: bursty_0.8, method: sfg_cut}
        against: {method: limited_merge}
        when: tie
        text: An older baseline ties it under heavy bursty outages on CIFAR-10.

dflaa:
  - says:
      - claim: D3-emnist-50
        text: At 50 % packet loss, DFL-AA is {lead} SWIFT on EMNIST ({interval}). The paper reports {published}.
    details:
      - claim: D3-cifar10-50
        when: not tested
        text: We have not tested the larger published lead, {published} points on CIFAR-10.
        otherwise: On CIFAR-10 it is {lead} SWIFT ({interval}), and the paper reports {published}.
      - claim: D3-emnist-50
        when: stand-in data
        text: Our images are another part of EMNIST than the paper's.
  - says:
      - scores: {experiment: soft_dsgd, links.loss: 0.1, method: soft_dsgd}
        against: {experiment: loss, task: emnist}
        text: >-
          The released code has a defect: its baseline Soft-DSGD discards most messages. Written as the paper describes it,
          Soft-DSGD reaches {ours} instead of {other} at 10 % loss.
    details:
      - scores: {experiment: soft_dsgd, links.loss: 0.1, method: soft_dsgd}
        against: {method: swift}
        text: That is {lead} SWIFT, which the paper ranks second.
  - says:
      - claim: D3-weights
        when: does not hold
        text: DFL-AA's weights explain little of its lead.
      - scores: {experiment: soft_dsgd, links.loss: 0.1, method: dflaa}
        against: {method: soft_dsgd}
        text: At 10 % loss, DFL-AA is {lead} the corrected Soft-DSGD.
    details:
      - scores: {experiment: soft_dsgd, links.loss: 0.5, method: dflaa}
        against: {method: soft_dsgd}
        text: At 50 % loss it is {lead} that rule, which averages all models uniformly ({interval}).
    caveat:
      - scores: {experiment: soft_dsgd, links.loss: 0.1, method: dflaa}
        against: {method: soft_dsgd}
        text: A defect in the released code weakens one baseline. Once it is corrected, DFL-AA is {lead} it at 10 % loss.

fedswe:
  - says:
      - claim: [F2-fedau, F2-own-seeds, F2-staircase, F2-stationary, F2-stationary-k0]
        when: undecided
        text: Whether FedSWE leads FedAU on CIFAR-10 is undecided.
      - &k0_diverged
        scores: {experiment: dynamics, task: cifar10, availability: stationary, method: fedswe_k0}
        against: {method: fedau}
        when: some seeds diverged
        text: Under stationary availability, {diverged} of {seeds} diverged. With the others, FedSWE (k = 0) leads FedAU by {without_divergence} (published {published}).
        otherwise: Under stationary availability, FedSWE (k = 0) is {lead} FedAU ({interval}; published {published}).
      - &km_diverged
        scores: {experiment: dynamics, task: cifar10, availability: stationary, method: fedswe_km}
        against: {method: fedau}
        when: some seeds diverged
        text: For k = 100, {diverged} of {seeds} diverged. With the others, its lead is {without_divergence} (published {published}).
        otherwise: Under stationary availability, FedSWE (k = 100) is {lead} FedAU ({interval}; published {published}).
      - claim: F2-fedau
        text: Under the sine, the lead of k = 100 is {difference} ({interval}; published {published}).
      - claim: F2-staircase
        text: With the authors' seeds, its lead under the staircase is {difference} ({interval}; published {published}).
    details:
      - claim: F2-own-seeds
        text: Under the staircase, it is {difference} with our own seeds ({interval}; published {published}).
      - claim: [F2-fedau, F2-own-seeds, F2-staircase]
        when: below published
        text: We did not find the published lead in either setting.
      - claim: [F2-fedau, F2-own-seeds]
        when: other normalisation
        text: The sine and staircase runs may understate FedSWE, because they lack the authors' normalisation of the images.
      - claim: [F2-fedau, F2-own-seeds]
        when: smaller lead possible
        text: Their {seeds} do not rule out a smaller lead.
      - claim: F2-own-seeds-k0
        when: includes published
        text: For k = 0, which alone has public code, our staircase interval includes the published lead.
        otherwise: With k = 0, the lead under the staircase is {difference} ({interval}; published {published}).
      - claim: F2-fedau
        when: other value than chosen
        key: server_learning_rate
        text: The sine runs have the server learning rate {value}, whereas our tuning prefers {chosen}.
      - claim: F2-own-seeds
        text: The staircase runs have our own seeds, so their table stands apart from Table 2, among our audits.
      - claim: F2-stationary-k0
        text: The stationary runs have the authors' normalisation and the seeds that their code names. The paper does not say which seeds its tables use.
      - claim: F2-stationary-k0
        when: undecided
        text: With only {seeds}, intervals are wide.
      - <<: *k0_diverged
        text: Over all {seeds}, which the verdict and Table 2 use, k = 0 is {lead} FedAU.
        otherwise: ""
      - <<: *km_diverged
        text: Over all {seeds}, k = 100 is {lead} FedAU.
        otherwise: ""
      - claim: F2-stationary
        text: For k = 100 no code is public, and we chose its server learning rate ourselves.
    caveat:
      - <<: *k0_diverged
        otherwise: ""
      - <<: *km_diverged
        otherwise: ""
      - claim: [F2-fedau, F2-own-seeds]
        when: other normalisation
        text: "Under sine and staircase availability, FedSWE's lower accuracies may be our fault: those runs lack the authors' normalisation of the images."
  - says:
      - claim: F2-all-staircase
        when: does not hold
        text: &unfit The published staircase accuracy of the baseline FedAvg (all) does not fit the stated dynamics.
        otherwise: &loss On CIFAR-10, the staircase costs FedAvg (all) {difference} ({interval}; published {published}).
    details:
      - claim: F2-all-staircase
        when: does not hold
        text: *loss
      - claim: F2-all-staircase
        text: That is its loss against stationary availability, over {seeds} that the authors' code names. The test treats the published means as exact.
      - scores: {experiment: dynamics, task: cifar10, method: fedavg_all}
        text: Our accuracies of this baseline lie {distance} the published ones.
    caveat:
      - claim: F2-all-staircase
        when: does not hold
        text: *unfit
  - says:
      - scores: {experiment: cyclic_start_seeds, rule.k: 100}
        against: {rule.k: 0}
        text: Early in cyclic participation, FedSWE with interpolation (k = 100) is {lead} k = 0.
    details:
      - scores: {experiment: cyclic_start_seeds, rule.k: 100}
        against: {rule.k: 0}
        text: That gain ({interval}) is after 1,000 of the paper's 20,000 rounds, so it says nothing about final accuracy.
