"""Decide which steps write the results of a scale, and give each its settings.

    runs → index, comparison, tables, figures of each experiment → claims → report
    runs → the papers' own tables and figures → report
    indexes → the methods paragraph and references of each study

An experiment of which a selection has only some runs gets an index, for the claims, and nothing else.
So does one that trains the methods of ``add_to``, but the claims do not read its index. So does one that a leaderboard
shows.
Theory checks need no runs. Descriptions of data and scenarios are made only on request.

Each kind of step is defined in ``kinds``. ``workflow/rules`` has one rule for each, and spells out the same output
paths so that it can be read on its own. ``tests/workflow/test_rules.py`` checks that the two agree.
"""

import os
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from functools import cached_property, partial
from pathlib import Path
from typing import Any

from outagefl import hooks, packaged
from outagefl.analysis.claims import registry
from outagefl.analysis.claims.registry import ClaimEntries
from outagefl.analysis.report import template_files
from outagefl.analysis.report.shipped import shipped_checksums
from outagefl.analysis.steps.added_methods import extended_result
from outagefl.analysis.steps.checks.named_results import check_listed, check_result
from outagefl.analysis.steps.checks.recorded_metrics import require_recorded_metrics, require_traffic
from outagefl.analysis.steps.checks.scores import require_suitable_scores
from outagefl.analysis.steps.definition import PUBLISHED, ResultStep, scale_file
from outagefl.analysis.steps.kinds.claims import CLAIM_DETAILS, ClaimsStep
from outagefl.analysis.steps.kinds.comparisons import ComparisonsStep
from outagefl.analysis.steps.kinds.configuration import ConfigurationStep
from outagefl.analysis.steps.kinds.contents import ContentsStep
from outagefl.analysis.steps.kinds.description import DescriptionStep
from outagefl.analysis.steps.kinds.descriptions import DescriptionsStep
from outagefl.analysis.steps.kinds.figure import FigureStep
from outagefl.analysis.steps.kinds.findings import FindingsStep
from outagefl.analysis.steps.kinds.index import IndexStep, index_file
from outagefl.analysis.steps.kinds.merged_index import MergedIndexStep
from outagefl.analysis.steps.kinds.methods import ExperimentOutline, MethodsStep
from outagefl.analysis.steps.kinds.named import NamedFigureStep, NamedStep, NamedTableStep
from outagefl.analysis.steps.kinds.report import ReportStep
from outagefl.analysis.steps.kinds.table import TableStep
from outagefl.analysis.steps.kinds.theory import TheoryStep, theory_files
from outagefl.analysis.steps.named_planning import PlannedResult, WantedResults, planned_results
from outagefl.analysis.wording.citations import citations_of
from outagefl.analysis.wording.coverage import training_command
from outagefl.analysis.wording.scores import describe_scoring, with_true_score_name
from outagefl.conversion import accepts_mappings, as_model
from outagefl.data.catalog import without_paths
from outagefl.errors import ConfigError
from outagefl.execution.cache.keys import short_hash
from outagefl.execution.cache.plan import Plan, PlannedExperiment, to_describe
from outagefl.execution.check_traces import is_computable, readable_traces
from outagefl.execution.provenance.input_summaries import local_names
from outagefl.execution.provenance.records import InvalidRecordError, read
from outagefl.execution.provenance.steps import CURRENT, ProjectFolder, Step
from outagefl.execution.selection.scope import scope_of
from outagefl.files import RESULTS
from outagefl.study.config import read_study, read_yaml
from outagefl.study.display import counted, describe_runs
from outagefl.study.expand import StudyContent, output_options
from outagefl.study.folders import StudyLocator
from outagefl.study.formats.claim import Claim
from outagefl.study.settings import Settings
from outagefl.study.styles import Styles, styles_of
from outagefl.study.theory_checks import declared_checks, engine_of_check, replays_outages
from outagefl.study.typed_run import Spec
from outagefl.study.validation.published_values import published_warnings

PARTIAL = "partial"  # the folder in an experiment's that has the index of a part of its runs
MORE_SEEDS = "more_seeds"  # the folder with the index of the runs that interim analyses have added
FAMILIES = (TableStep.KIND, FigureStep.KIND)  # the families of components that make an experiment's outputs
NAMED = (NamedTableStep.KIND, NamedFigureStep.KIND)
TESTED_WITH = ("baseline", "tail", "equivalence_margin")  # the keys of an analysis that paired tests depend on


@accepts_mappings(settings=Settings)
def result_steps(
    settings: Settings, plan: Plan, folder: Path, targets: Collection[str] = (), *, with_unselected: bool = False
) -> dict[str, Step]:
    """Return the steps of ``plan_results`` in the form that Snakemake's rules look up."""
    planned = plan_results(settings, plan, folder, targets, with_unselected=with_unselected)
    return {name: step.to_step() for name, step in planned.items()}


def plan_results(
    settings: Settings, plan: Plan, folder: Path, targets: Collection[str] = (), *, with_unselected: bool = False
) -> dict[str, ResultStep]:
    """Return the steps that write the selected results of a scale, by name.

    Args:
        settings: The resolved configuration.
        plan: The runs and experiments that the configuration asks for.
        folder: The configuration folder, normally ``config/``.
        targets: The files that the user asks for. One with an earlier name of a figure or table gets a step, too.
            One of ``CLAIM_DETAILS`` is made even without claims.
        with_unselected: Whether to add the theory checks and named results that the selection leaves out, as is done
            for any ``targets``. The report does not wait for them.

    Raises:
        ConfigError: A theory check, claim or named result is invalid, or a claim, table or figure needs what the runs
            will not record.
    """
    everything = _checked_results(settings, plan, folder, targets)
    if not settings.only:
        steps = everything.all_steps()
    elif with_unselected or targets:
        selected = _selected(everything).all_steps()
        steps = everything.all_steps() | selected
    else:
        steps = _selected(everything).all_steps()
    for step in steps.values():
        if isinstance(step, NamedStep):
            result = settings.study_settings[step.study].results[step.result_name]
            if not result.differences:  # these have no layout
                check_result(result, everything.full[step.study], f"studies.{step.study}.results.{step.result_name}")
    return steps


def _checked_results(settings: Settings, plan: Plan, folder: Path, targets: Collection[str]) -> "Results":
    """Read what the studies declare, and raise ConfigError for a result that the planned runs could not give."""
    checks = declared_checks(settings)
    locator = StudyLocator.of(settings.content, folder)
    full = {study: read_study(locator.study(study)) for study in settings.studies}
    claims = registry.declared_claims(settings, folder)
    require_suitable_scores(settings, plan, claims)
    require_recorded_metrics(plan, claims, settings.scale)
    require_traffic(plan, settings)
    for study, declared in settings.study_settings.items():
        for name in declared.results:
            check_listed(study, name, declared, full[study])
    layers = {study: _layers_of(study, settings, folder) for study in settings.studies}
    warnings = published_warnings(settings, folder)
    # Results that already have the details of claims keep them up to date, because other programs may read them.
    with suppress(InvalidRecordError):
        earlier = read(RESULTS / "provenance" / ClaimsStep.KIND / f"{settings.scale}.json")
        targets = [*targets, *earlier.made]
    return Results(settings, plan, checks, claims, full, layers, targets, warnings)


def _selected(results: "Results") -> "Results":
    """Narrow the theory and the named results to the selection. What is written already is kept up to date."""
    settings = results.settings
    scope = scope_of(settings.only or (), settings, typed_claims(results.registry))
    checks = scope.checks | written(RESULTS, settings.scale, [TheoryStep.KIND])
    named = scope.results | written(RESULTS, settings.scale, NAMED)
    kept_checks = {name: options for name, options in results.checks.items() if name in checks}
    return replace(results, checks=kept_checks, wanted=WantedResults(named))


def typed_claims(entries: ClaimEntries) -> dict[str, dict[str, Claim]]:
    """Turn the entries of claims into typed values, by study and id."""
    return {study: {name: Claim(**entry) for name, entry in own.items()} for study, own in entries.items()}


def written(root: Path, scale: str, kinds: Iterable[str]) -> set[str]:
    """Return the theory checks or named results that have a record in a results folder, as ``<study>/<name>``."""
    records = (file for kind in kinds for file in (root / "provenance" / kind / scale).glob("*/*.json"))
    return {f"{file.parent.name}/{file.stem}" for file in records}


def refuse_removed_results(targets: Iterable[str]) -> None:
    """Raise ConfigError, naming the successor, for a target that only an earlier release could make.

    Args:
        targets: Paths of results or names of experiments, such as ``sfg/outages``, that the configuration lacks.
    """
    for target in targets:
        if advice := hooks.compatibility().removed_result_advice(target):
            raise ConfigError(f"{target}: {advice}")


def _layers_of(study: str, settings: Settings, folder: Path) -> list[Any]:
    """Return the layers of a study as the user has written them, before earlier names are replaced by today's."""
    locator = StudyLocator.of(settings.content, folder)
    files = [locator.study(study), locator.own_scale(study, settings.scale)]
    # The scripts beside a superseded copy still read the paths that it names.
    name = f"studies/{study}.yaml"
    if packaged.is_superseded(folder, name):
        files.append(folder / name)
    overlays = [read_yaml(locator.scale(settings.scale)).get("studies"), settings.content.get("overrides")]
    from_files = [read_yaml(file, may_be_empty=True) for file in files if file]
    from_overlays = [overlay.get(study) for overlay in overlays if overlay]
    return from_files + from_overlays


@dataclass(frozen=True)
class Results:
    """Everything apart from trained runs that determines the results of a scale.

    Attributes:
        settings: The resolved configuration.
        plan: The runs and experiments that the configuration asks for.
        checks: The settings of the theory checks, by ``<study>/<check>``. Those that lack all traces are dropped.
        registry: The declared claims.
        full: The studies as their files declare them, before any scale or override is applied.
        layers: The layers of each study as they were written. A figure or table that they list under an earlier name
            is also written under that name.
        targets: The files that the user asks for, which may have such names too.
        warnings: The warnings about the studies, which are stored with the configuration for the report.
        wanted: The named results to write. By default these are all.
        compared: The experiments that get their comparison, tables and figures. By default these are all whole ones.
        project: The folder that the results are written to, in which published values are looked for.
    """

    settings: Settings
    plan: Plan
    checks: Mapping[str, Mapping[str, Any]]
    registry: ClaimEntries
    full: Mapping[str, StudyContent]
    layers: Mapping[str, list[Any]] = field(default_factory=dict)
    targets: Collection[str] = ()
    warnings: Collection[str] = ()
    wanted: WantedResults | None = None
    compared: Collection[str] | None = None
    project: ProjectFolder = CURRENT

    def __post_init__(self) -> None:
        given: object = self.settings
        if isinstance(given, Mapping):  # scripts may pass the dictionary
            object.__setattr__(self, "settings", as_model(Settings, given))
        checks = {name: each for name, each in self.checks.items() if is_computable(each, self.plan, self.settings)}
        object.__setattr__(self, "checks", checks)

    @property
    def scale(self) -> str:
        """The name of the scale."""
        return self.settings.scale

    @property
    def folder(self) -> str:
        """The folder of the scale's results."""
        return scale_file(self.scale)

    # Which steps a scale has

    def steps(self) -> dict[str, Step]:
        """Return ``all_steps`` in the form that Snakemake's rules look up."""
        return {name: step.to_step() for name, step in self.all_steps().items()}

    def all_steps(self) -> dict[str, ResultStep]:
        """Return all steps by name. Each step comes after those that make its inputs."""
        steps = [*self.report_steps(), *self._description_steps(), *self._targeted_old_steps()]
        return {step.name: step for step in steps}

    def report_steps(self) -> list[ResultStep]:
        """Return the steps whose files the report shows, followed by that of the report."""
        shown = [
            *self.experiment_steps(),
            *self.theory_steps(),
            self._claims_step(),
            *self.study_steps(),
            self._configuration_step(),
        ]
        return [*shown, self._report_step(shown)]

    def experiment_steps(self) -> Iterator[ResultStep]:
        """Yield the steps for the indexes, and for the comparison, tables and figures of each experiment."""
        compared = self._compared
        further_rows = []
        for name, experiment in self.plan.experiments.items():
            yield index_step(self.scale, _index_place(experiment), experiment.rows(experiment.members))
            if name in compared:
                yield from self._steps_from_index(name)
            further_rows += experiment.rows(experiment.more)
        if further_rows:
            yield index_step(self.scale, MORE_SEEDS, further_rows)
        experiments = self.plan.experiments.values()
        indexes = self._indexes(experiments) + self._further_index(experiments)
        yield MergedIndexStep(scale=self.scale, indexes=indexes)

    def theory_steps(self) -> Iterator[ResultStep]:
        """Yield the steps for the theory checks and their findings."""
        yield from map(self._theory_step, self.checks)
        if self.checks:
            yield self.findings_step()

    def study_steps(self) -> Iterator[ResultStep]:
        """Yield the steps for the papers' tables and figures, for the list of them, and for each study's methods."""
        planned = list(planned_results(self.settings, self.plan, self.full, self.checks, self.wanted, self.project))
        yield from (self._named_step(each) for each in planned if each.entry.is_written)
        if planned:
            yield ContentsStep(scale=self.scale, entries=[asdict(each.entry) for each in planned])
        studies = dict.fromkeys(experiment.study for experiment in self.plan.experiments.values())
        yield from map(self._methods_step, studies)

    def _steps_from_index(self, name: str) -> Iterator[ResultStep]:
        """Yield the steps for the comparison, tables and figures of the experiment ``<study>/<experiment>``."""
        experiment = self.plan.experiments[name]
        ran = describe_experiment(experiment)
        yield ComparisonsStep(
            scale=self.scale,
            experiment=name,
            index=index_file(self.scale, name),
            analysis={key: experiment.analysis[key] for key in TESTED_WITH},
            title=experiment.title,
            ran=ran,
            styles=self._styles[experiment.study],
        )
        listed = hooks.compatibility().old_outputs_in(self.layers.get(experiment.study, ()), experiment.name)
        for family, component in _outputs_of(experiment):
            yield self._output_step(name, family, component, component, ran)
            for old_name in hooks.compatibility().old_output_names(family, component):
                if old_name in listed:
                    yield self._output_step(name, family, component, old_name, ran)

    def _targeted_old_steps(self) -> Iterator[ResultStep]:
        """Yield the steps for those ``targets`` that have an earlier name of a table or figure."""
        stems = {target.rpartition(".")[0] for target in self.targets}
        if not stems:
            return
        for name, experiment in self._compared.items():
            for family, component in _outputs_of(experiment):
                for old_name in hooks.compatibility().old_output_names(family, component):
                    if scale_file(self.scale, name, f"{family}s", old_name) in stems:
                        yield self._output_step(name, family, component, old_name, describe_experiment(experiment))

    def _description_steps(self) -> Iterator[ResultStep]:
        """Yield the steps that describe the data sets, partitions and traces in use, and the step for their page."""
        made: list[str] = []
        shown: dict[str, dict[str, list[str]]] = {}
        for what, paths in to_describe(self.plan).items():
            for name, path in paths.items():
                step = self._description_step(what, name, path)
                made += step.output.values()
                shown.setdefault(what, {})[name] = step.on_page
                yield step
        yield DescriptionsStep(scale=self.scale, made=made, templates=self._templates(), described=shown)

    # The settings of each step

    def _output_step(self, name: str, family: str, component: str, stem: str, ran: str) -> TableStep | FigureStep:
        """Return the step for a table or figure.

        Args:
            name: The experiment, as ``<study>/<experiment>``.
            family: ``table`` or ``figure``.
            component: The component that makes it.
            stem: The name of its files, which is that of the component or an earlier name of it.
            ran: The summary of the experiment's runs.
        """
        experiment = self.plan.experiments[name]
        options = output_options(_analysis(experiment), family, component)
        kind = partial(TableStep, table=stem) if family == TableStep.KIND else partial(FigureStep, figure=stem)
        return kind(
            scale=self.scale,
            experiment=name,
            component=component,
            index=index_file(self.scale, name),
            published={key: self.project.find(options[key]) for key in PUBLISHED if options.get(key)},
            options=options,
            title=experiment.title,
            ran=ran,
            styles=self._styles[experiment.study],
        )

    def _theory_step(self, name: str) -> TheoryStep:
        study, check = name.split("/")
        options = self.checks[name]
        traces, published = {}, ""
        if replays_outages(options):
            readable = readable_traces(options, self.plan, self.settings)
            traces = {row: f"results/{trace}" for row, trace in readable.items()}
            published = self.project.find(options["published"])
        return TheoryStep(
            scale=self.scale,
            study=study,
            check=check,
            engine=engine_of_check(self.settings.study_settings[study], options),
            traces=traces,
            published=published,
            settings=options,
            data=self._data_of_check(name),
            styles=self._styles[study],
        )

    def findings_step(self) -> FindingsStep:
        """Return the step that collects the findings of the theory checks."""
        files = [theory_files(self.scale, *name.split("/")) for name in self.checks]
        return FindingsStep(scale=self.scale, of_checks=[each["findings"] for each in files])

    def _claims_step(self) -> ClaimsStep:
        studies = self.settings.study_settings
        judged = {name: each for name, each in self.plan.experiments.items() if not self._is_copy(each)}
        experiments = {
            name: registry.experiment_settings(self.settings, name, experiment.analysis_settings)
            for name, experiment in judged.items()
        }
        published = {self.project.find(each["published"]) for each in experiments.values() if each["published"]}
        are_details_asked_for = any(scale_file(self.scale, file) in self.targets for file in CLAIM_DETAILS.values())
        full = self.full
        if self.settings.is_rehearsal:  # this withholds every verdict, however short the study's own runs are
            full = {study: {**content, "demonstration": "a rehearsal"} for study, content in full.items()}
        return ClaimsStep(
            scale=self.scale,
            indexes=self._indexes(judged.values()) + self._further_index(self.plan.experiments.values()),
            findings=[self.findings_step().output["csv"]] if self.checks else [],
            published=sorted(published),
            has_details=any(self.registry.values()) or are_details_asked_for,
            modules=sorted(registry.claim_modules(self.registry)),
            claims=self.registry,
            full=full,
            checks=self._declared_checks(),
            titles={study: declared.title for study, declared in studies.items()},
            experiments=experiments,
            styles=self._styles[""],
        )

    def _named_step(self, planned: PlannedResult) -> NamedStep:
        study, name, result = planned.entry.study, planned.entry.name, planned.result
        of_check = {}
        if result.theory:
            files = theory_files(self.scale, study, result.theory)
            needed = ["values"] if result.quantities else ["pdf", "png"]
            of_check = {key: files[key] for key in needed}
        rows = [vars(cell) for cell in planned.cells]
        kind = NamedTableStep if result.is_table else NamedFigureStep
        return kind(
            scale=self.scale,
            study=study,
            result_name=name,
            command=training_command(study, name, self.settings.plugins),
            published=planned.published_files,
            of_check=of_check,
            result=extended_result(study, name, self.settings.study_settings[study], self.full[study]),
            analysis=planned.analysis,
            full=self.full[study],
            is_rehearsal=self.settings.is_rehearsal,
            rows=rows,
            rows_hash=short_hash(rows),
            data=self._data_of_check(f"{study}/{result.theory}"),
            styles=self._styles[study],
        )

    def _methods_step(self, study: str) -> MethodsStep:
        experiments = [each for each in self.plan.experiments.values() if each.study == study]
        specs = [spec for experiment in experiments for spec in _one_spec_per_cell(experiment)]
        return MethodsStep(
            scale=self.scale,
            study=study,
            indexes=self._indexes(experiments),
            more_seeds=self._further_index(experiments),
            experiments=[self._outline(experiment) for experiment in experiments],
            is_rehearsal=self.settings.is_rehearsal,
            citations=citations_of(specs),
            styles=self._styles[study],
        )

    def _outline(self, experiment: PlannedExperiment) -> ExperimentOutline:
        analysis = _analysis(experiment)
        stated = {key: analysis[key] for key in (*TESTED_WITH, "score") if key in experiment.analysis}
        stated["tables"] = [table for table in experiment.analysis.get("tables", ()) if table == "ranking"]
        return ExperimentOutline(
            name=experiment.name,
            title=experiment.title,
            is_partial=experiment.is_partial,
            added=self.settings.study_settings[experiment.study].methods_added_in(experiment.name),
            analysis=stated,
        )

    def _configuration_step(self) -> ConfigurationStep:
        configuration = without_paths(self.settings.content, self.plan.sources)
        if names := local_names(self.plan):
            configuration["local_names"] = names
        if left_out := self._left_out():
            configuration["left_out"] = left_out
        if self.warnings:
            configuration["warnings"] = list(self.warnings)
        return ConfigurationStep(scale=self.scale, settings=configuration)

    def _report_step(self, shown: Iterable[ResultStep]) -> ReportStep:
        experiments = {
            name: {key: experiment.analysis.get(key, []) for key in ("figures", "tables")}
            for name, experiment in self._compared.items()
        }
        return ReportStep(
            scale=self.scale,
            shown=[path for step in shown for path in step.output.values()],
            templates=self._templates(),
            experiments=experiments,
            checks=list(self.checks),
            evidence=shipped_checksums(),
            styles=self._styles[""],
        )

    def _description_step(self, what: str, name: str, path: str) -> DescriptionStep:
        needs = self.plan.inputs[path].needs
        from_source = self.plan.inputs[needs.get("dataset", path)]
        return DescriptionStep(
            scale=self.scale,
            described=name,
            prepared={kind: f"results/{each}" for kind, each in {what: path, **needs}.items()},
            what=what,
            title=self.plan.sources[str(from_source.source)].title,
        )

    # Facts that these settings are made from

    @cached_property
    def _styles(self) -> dict[str, Styles]:
        """The styles of each study by its name, and the combined styles of all studies under the empty name."""
        studies = {name: study.content for name, study in self.settings.study_settings.items()}
        return {"": styles_of(studies.values())} | {name: styles_of([study]) for name, study in studies.items()}

    @property
    def _compared(self) -> dict[str, PlannedExperiment]:
        whole = {name: each for name, each in self.plan.whole_experiments.items() if self._has_own_outputs(each)}
        return {name: each for name, each in whole.items() if self.compared is None or name in self.compared}

    def _has_own_outputs(self, experiment: PlannedExperiment) -> bool:
        has_leaderboard = self.settings.study_settings[experiment.study].has_leaderboard(experiment.name)
        return not has_leaderboard and not self._is_copy(experiment)

    def _is_copy(self, experiment: PlannedExperiment) -> bool:
        """Return whether an experiment only trains the methods that ``add_to`` adds to a result."""
        return bool(self.settings.study_settings[experiment.study].methods_added_in(experiment.name))

    def _indexes(self, experiments: Iterable[PlannedExperiment]) -> list[str]:
        return [index_file(self.scale, _index_place(experiment)) for experiment in experiments]

    def _further_index(self, experiments: Iterable[PlannedExperiment]) -> list[str]:
        """Return the path of the index of further seeds if any of these experiments has some, and otherwise none."""
        has_further_seeds = any(experiment.more for experiment in experiments)
        return [index_file(self.scale, MORE_SEEDS)] if has_further_seeds else []

    def _templates(self) -> list[str]:
        return [os.path.relpath(file, self.project.project) for file in template_files()]

    def _left_out(self) -> list[str]:
        """Return the experiments of the scale that the plan lacks, or has only in part."""
        declared = []
        for study, settings in self.settings.study_settings.items():
            declared += [f"{study}/{name}" for name, each in settings.experiments.items() if not each.skip]
        return [name for name in declared if name not in self.plan.whole_experiments]

    def _declared_checks(self) -> dict[str, Any]:
        """Return the theory checks of each study as they are written, whether or not they are computed."""
        return {study: declared.content.get("theory", {}) for study, declared in self.settings.study_settings.items()}

    def _data_of_check(self, name: str) -> str:
        """Return a note for captions if a check reads other traces than official downloads, and otherwise nothing."""
        if name not in self.checks:
            return ""
        paths = readable_traces(self.checks[name], self.plan, self.settings).values()
        sources = [self.plan.sources[str(self.plan.inputs[path].source)] for path in paths]
        own = sorted({source.name for source in sources if source.local and not source.is_official_copy})
        return f"{' and '.join(own)} from local files, not verified" if own else ""


def index_step(scale: str, place: str, rows: Sequence[Mapping[str, Any]]) -> IndexStep:
    """Return the step that writes some of ``PlannedExperiment.rows`` as an index, in a folder below the scale's."""
    return IndexStep(scale=scale, place=place, rows=rows, rows_hash=short_hash(rows))


def describe_experiment(experiment: PlannedExperiment) -> str:
    """Summarise the runs of an experiment for headings: their data, size and number, and what they are scored on."""
    seeds = {member.seed for _, member in experiment.members}
    runs = {path for path, _ in experiment.members}
    settings = describe_runs(member.spec for _, member in experiment.members)
    scoring = describe_scoring(_one_spec_per_cell(experiment))
    return "; ".join([settings, counted(str(len(seeds)), "seeds"), counted(f"{len(runs):,}", "runs"), scoring])


def _index_place(experiment: PlannedExperiment) -> str:
    """Return the folder of an experiment's index, below that of the scale."""
    place = f"{experiment.study}/{experiment.name}"
    return f"{place}/{PARTIAL}" if experiment.is_partial else place


def _outputs_of(experiment: PlannedExperiment) -> list[tuple[str, str]]:
    """Return the family and the component of each table and figure that an experiment asks for."""
    return [(family, component) for family in FAMILIES for component in experiment.analysis.get(f"{family}s", [])]


def _one_spec_per_cell(experiment: PlannedExperiment) -> Iterable[Spec]:
    return {(run.method, *run.factors.values()): run.spec for _, run in experiment.members}.values()


def _analysis(experiment: PlannedExperiment) -> dict[str, Any]:
    return with_true_score_name(experiment.analysis, _one_spec_per_cell(experiment))
