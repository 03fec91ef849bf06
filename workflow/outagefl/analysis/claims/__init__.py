"""The path from a published claim to its verdict. Results carry their reasons as fields; ``wording`` has the sentences.

A claim is an entry of ``config/claims.yaml``, or of a study's own ``claims.yaml``. ``docs/reference/claims.md``
lists its keys, and ``docs/explanation/verdicts.md`` the statistical rules. Each step is implemented as follows.

Before anything is trained:

1. ``registry.declared_claims`` reads the claims and checks each against its study. ``study.formats.claim.Claim`` is the
   typed form of an entry.

After training, ``steps.claims.write_claims`` has ``evaluation.judge_claims`` take each claim through these steps, once
per protocol and once each for untuned and tuned runs:

2. ``selection.by_protocol``, ``selection.by_tuning`` and ``selection.find_runs`` pick the runs that the claim is about.
   If some are missing, the verdict is "not run at this scale". ``collapse`` and ``own_cells`` may narrow the claim.
3. ``measurements.fidelity`` compares the settings of these runs with the paper's, and ``calibration.calibrate``
   compares their baselines with the published values. If the runs are a different experiment, or their tuning is
   incomplete, the effect is still measured but the verdict is withheld.
4. ``selection.TrainedExperiment.values`` reduces each run to one number with the claim's *measure*, a function of
   ``measurements.measures``.
5. ``evidence.contrasts`` turns these numbers into paired differences with the claim's *statistic*, a function of
   ``stats.contrasts``. ``evidence.comparisons`` wraps each contrast in a ``samples.Sample``, which provides the
   estimate, the confidence interval and one-sided tests.
6. ``evidence.assess_evidence`` tests the direction and the size of the effect, at each interim analysis.
7. ``judgement.decide`` corrects the p-values for the interim analyses and over the claim's family, and
   ``judgement.judge`` maps them to one of ``verdicts.VERDICTS``. In a study's own settings,
   ``equal_tuning.limit_verdict`` may take the verdict back.

A claim with the key ``finding`` has no runs, and takes its verdict from the findings of a theory check.

The result is a ``verdicts.ClaimResult``. Each step attaches to it the ``reasons`` that explain what it did. Afterwards:

8. ``wording.reasons.with_sentences`` puts the reasons into words, which completes a row of ``claims.csv``. ``stored``
   keeps the typed reasons in ``claims.json``, and reads both files back.
9. ``outcomes`` reduces the verdicts to the five outcomes that readers see, and ``stability`` computes how each headline
   effect depends on the length of training.

To add a measure or a statistic, add a public function to ``measurements.measures`` or ``stats.contrasts``. A claim then
names it as its ``kind``. To add a reason, see ``reasons``.
"""
