"""The path from a published claim to its verdict and to the sentence that reports it.

A claim is an entry of ``config/claims.yaml``, or of a study's own ``claims.yaml``. ``docs/reference/claims.md``
lists its keys, and ``docs/explanation/verdicts.md`` the statistical rules. Each step is implemented as follows.

Before anything is trained:

1. ``registry.declared_claims`` reads the claims and checks each against its study. ``study.formats.claim.Claim`` is the
   typed form of an entry.

After training, the Snakemake rule ``claims`` calls ``write.write_claims``, which calls ``evaluation.evaluate``. That
function takes each claim through these steps, once per protocol and once each for untuned and tuned runs:

2. ``selection.by_protocol``, ``selection.by_tuning`` and ``selection.select_runs`` pick the runs that the claim is
   about. If some are missing, the verdict is "not run at this scale".
3. ``fidelity.FullExperiment.fidelity`` compares the settings of these runs with the paper's, and
   ``calibration.calibrate`` compares their baselines with the published values. If the runs are a different experiment,
   or their tuning is incomplete, the effect is still measured but the verdict is withheld.
4. ``selection.Experiment.values`` reduces each run to one number with the claim's *measure*, a function of
   ``analysis.measurements.measures``.
5. ``evidence.contrasts`` turns these numbers into paired differences with the claim's *statistic*, a function of
   ``analysis.stats.contrasts``. ``evidence.comparisons`` wraps each contrast in a ``samples.Sample``, which provides the
   estimate, the confidence interval and one-sided tests.
6. ``evidence.assess_evidence`` tests the direction and the size of the effect, at each interim analysis.
7. ``judgement.decide`` corrects the p-values for the interim analyses and over the claim's family, and
   ``judgement.judge`` maps them to one of ``verdicts.VERDICTS``. The outcome is a ``verdicts.ClaimResult``, which is
   one row of ``claims.csv``. In a study's own settings, ``equal_tuning.limit_verdict`` may take the verdict back.

A claim with the key ``finding`` skips steps 4 to 7 and has no runs: ``evaluation.evaluate`` takes its verdict from the
findings of a theory check.

The results are then presented:

8. ``outcomes`` reduces the verdicts to the five outcomes that readers see, and ``answers`` has the phrases about a
   result. ``verdict_table`` lists all claims, and ``verdict_table.read_claims`` reads ``claims.csv`` back.
   ``verdict_figure.draw`` plots the headline claims. ``analysis.report.summary`` condenses them to a finding for each study.
9. ``calibration_table`` lists the published values beside ours. ``stability`` and ``stability_figure`` show how each
   headline effect depends on the length of training.

To add a measure or a statistic, add a public function to ``analysis.measurements.measures`` or ``analysis.stats.contrasts``. A claim then
names it as its ``kind``.
"""
