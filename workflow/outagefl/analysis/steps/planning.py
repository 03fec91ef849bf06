"""Plan the steps that write the results of a scale, each with its outputs, inputs and settings.

    runs → index, comparison, tables, figures of each experiment → claims → report
    runs → the papers' own tables and figures → report
    indexes → the methods paragraph and references of each study

An experiment of which a selection has only some runs gets an index, for the claims, and nothing else.
So does one that trains the methods of ``add_to``, but the claims do not read its index.
Theory checks need no runs. Descriptions of data and scenarios are made only on request.

``workflow/rules`` has one rule for each kind of step, and spells out the same output paths so that it can be read on
its own. ``tests/workflow/test_rules.py`` checks that the two agree.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import Any

from outagefl import hooks, packaged
from outagefl.analysis.claims import registry
from outagefl.analysis.claims.registry import ClaimEntries
from outagefl.analysis.report import template_files
from outagefl.analysis.report.shipped import shipped_checksums
from outagefl.analysis.steps.added_methods import extended_result
from outagefl.analysis.steps.checks.named_results import check_listed, check_result
from outagefl.analysis.steps.checks.recorded_metrics import require_recorded_metrics
from outagefl.analysis.steps.checks.scores import require_suitable_scores
from outagefl.analysis.steps.named_planning import PlannedResult, WantedResults, planned_results
from outagefl.analysis.tables.standard.contents import CONTENTS
from outagefl.analysis.wording.citations import citations_of
from outagefl.analysis.wording.scores import describe_scoring, with_true_score_name
from outagefl.conversion import accepts_mappings, as_model
from outagefl.data.catalog import without_paths
from outagefl.errors import ConfigError
from outagefl.execution.cache.fingerprint import step_code
from outagefl.execution.cache.jobs import metrics_file
from outagefl.execution.cache.keys import short_hash
from outagefl.execution.cache.plan import Experiment, Plan, to_describe
from outagefl.execution.check_traces import is_computable, readable_traces
from outagefl.execution.provenance.input_summaries import local_names
from outagefl.execution.provenance.records import InvalidRecordError, read
from outagefl.execution.provenance.steps import Step
from outagefl.execution.selection.scope import scope_of
from outagefl.files import RESULTS
from outagefl.study.config import read_study, read_yaml
from outagefl.study.display import counted, describe_runs
from outagefl.study.expand import StudyContent, output_options
from outagefl.study.folders import StudyLocator
from outagefl.study.formats.claim import Claim
from outagefl.study.settings import Settings
from outagefl.study.styles import Styles, styles_of
from outagefl.study.theory_checks import declared_checks, engine_of_check, replays_outages, theory_modules
from outagefl.study.typed_run import Spec
from outagefl.study.validation.published_values import published_warnings

# The rule and script of each kind of step that provenance records know by another name.
RULES = {"index": "analysis", "config": "resolved_config", "describe_report": "descriptions"}
FORMATS = {"table": ("csv", "tex", "html"), "figure": ("pdf", "png")}
DESCRIBED = {  # for each kind of input, the files of its description by their names in the scripts
    "dataset": {"reading": "reading.csv", "classes": "classes.csv", "pdf": "samples.pdf", "png": "samples.png"},
    "partition": {"clients": "clients.csv", "pdf": "clients.pdf", "png": "clients.png"},
    "trace": {"statistics": "statistics.csv", "pdf": "overview.pdf", "png": "overview.png"},
}
STYLED = (
    "comparisons",
    "table",
    "figure",
    "theory",
    "claims",
    "report",
    "named_table",
    "named_figure",
    "methods",
)  # steps that print labels
NAMED = ("named_table", "named_figure")
PARTIAL = "partial"  # the folder in an experiment's that has the index of a part of its runs
CLAIM_DETAILS = {  # the files that a scale without claims gets only on request
    "pdf": "claims.pdf",
    "png": "claims.png",
    **{f"stability_{suffix}": f"stability.{suffix}" for suffix in ("csv", "pdf", "png")},
    "calibration": "calibration.csv",
}
NOT_ON_PAGE = ("clients", "pdf")  # outputs that the page of descriptions does not show


def describe_experiment(experiment: Experiment) -> str:
    """Summarise the runs of an experiment for headings: their data, size and number, and what they are scored on."""
    seeds, runs = {member.seed for _, member in experiment.members}, {run for run, _ in experiment.members}
    settings = describe_runs(member.spec for _, member in experiment.members)
    scoring = describe_scoring(_one_spec_per_cell(experiment))
    return "; ".join([settings, counted(str(len(seeds)), "seeds"), counted(f"{len(runs):,}", "runs"), scoring])


def _index_name(experiment: Experiment) -> str:
    """Return the folder of an experiment's index, below that of the scale."""
    return "/".join([experiment.study, experiment.name, *([PARTIAL] if experiment.is_partial else [])])


def _one_spec_per_cell(experiment: Experiment) -> Iterable[Spec]:
    return {(run.method, *run.factors.values()): run.spec for _, run in experiment.members}.values()


def _analysis(experiment: Experiment) -> dict[str, Any]:
    return with_true_score_name(experiment.analysis, _one_spec_per_cell(experiment))


def _caption(experiment: Experiment) -> dict[str, Any]:
    return {"title": experiment.title, "ran": describe_experiment(experiment)}


@accepts_mappings(settings=Settings)
def result_steps(
    settings: Settings, plan: Plan, folder: Path, targets: Collection[str] = (), *, with_unselected: bool = False
) -> dict[str, Step]:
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
    checks = declared_checks(settings)
    full = {study: read_study(StudyLocator.of(settings.content, folder).study(study)) for study in settings.studies}
    claims = registry.declared_claims(settings, folder)
    require_suitable_scores(settings, plan, claims)
    require_recorded_metrics(plan, claims, settings.scale)
    for study, declared in settings.study_settings.items():
        for name in declared.results:
            check_listed(study, name, declared, full[study])
    with_unselected = with_unselected or bool(targets)
    layers = {study: _layers_of(study, settings, folder) for study in settings.studies}
    warnings = published_warnings(settings, folder)
    # Results that already have the details of claims keep them up to date, because other programs may read them.
    with suppress(InvalidRecordError):
        targets = [*targets, *read(Path(f"results/provenance/claims/{settings.scale}.json")).made]
    everything = Results(settings, plan, checks, claims, full, layers, targets, warnings)
    steps = (_selected(everything) if settings.only else everything).steps()
    if settings.only and with_unselected:
        steps = everything.steps() | steps
    for step in steps.values():
        if step.script in NAMED:
            study, name = step.wildcards["study"], step.wildcards["result"]
            result = settings.study_settings[study].results[name]
            if not result.differences:  # these have no layout
                check_result(result, full[study], f"studies.{study}.results.{name}")
    return steps


def _selected(results: "Results") -> "Results":
    """Narrow the theory and the named results to the selection. What is written already is kept up to date."""
    settings = results.settings
    claims = {study: {name: Claim(**each) for name, each in own.items()} for study, own in results.registry.items()}
    scope = scope_of(settings.only or (), settings, claims)
    checks = scope.checks | written(RESULTS, settings.scale, ["theory"])
    return replace(
        results,
        checks={name: options for name, options in results.checks.items() if name in checks},
        wanted=WantedResults(scope.results | written(RESULTS, settings.scale, NAMED)),
    )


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
    if packaged.is_superseded(folder, name := f"studies/{study}.yaml"):
        files.append(folder / name)
    overlays = [read_yaml(locator.scale(settings.scale)).get("studies"), settings.content.get("overrides")]
    return [read_yaml(file, may_be_empty=True) for file in files if file] + [
        each.get(study) for each in overlays if each
    ]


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

    def __post_init__(self) -> None:
        given: object = self.settings
        if isinstance(given, Mapping):  # scripts may pass the dictionary
            object.__setattr__(self, "settings", as_model(Settings, given))
        checks = {name: each for name, each in self.checks.items() if is_computable(each, self.plan, self.settings)}
        object.__setattr__(self, "checks", checks)

    @property
    def folder(self) -> str:
        """The folder of the scale's results."""
        return f"results/{self.settings.scale}"

    @cached_property
    def _styles(self) -> dict[str, Styles]:
        """The styles of each study by its name, and the combined styles of all studies under the empty name."""
        studies = {name: study.content for name, study in self.settings.study_settings.items()}
        return {"": styles_of(studies.values())} | {name: styles_of([study]) for name, study in studies.items()}

    @property
    def _compared(self) -> dict[str, Experiment]:
        whole = {name: each for name, each in self.plan.whole_experiments.items() if not self._is_copy(each)}
        return {name: each for name, each in whole.items() if self.compared is None or name in self.compared}

    def _is_copy(self, experiment: Experiment) -> bool:
        return bool(self.settings.study_settings[experiment.study].methods_added_in(experiment.name))

    def steps(self) -> dict[str, Step]:
        """Return all steps by name. Each step comes after those that make its inputs."""
        steps = [step for name in self.plan.experiments for step in self._experiment_steps(name)]
        if rows := [row for experiment in self.plan.experiments.values() for row in experiment.rows(experiment.more)]:
            steps.append(self._index_step("more_seeds", rows))
        steps.append(self._step("runs", {"index": f"{self.folder}/runs.csv"}, {"indexes": self._index_files()}))
        if checks := [self._theory_step(name) for name in self.checks]:
            findings = {"findings": [check.output["findings"] for check in checks]}
            output = {suffix: f"{self.folder}/findings.{suffix}" for suffix in ("csv", "html")}
            steps += [*checks, self._step("findings", output, findings, scale=self.settings.scale)]
        steps.append(self._claims_step())
        steps += self._named_steps
        steps += map(self._methods_step, dict.fromkeys(each.study for each in self.plan.experiments.values()))
        configuration = without_paths(self.settings.content, self.plan.sources)
        if names := local_names(self.plan):
            configuration["local_names"] = names
        if left_out := self._left_out():
            configuration["left_out"] = left_out
        if self.warnings:
            configuration["warnings"] = list(self.warnings)
        steps.append(self._step("config", {"config": f"{self.folder}/config.yaml"}, {}, settings=configuration))
        steps += [self._report_step(steps), *self._description_steps()]
        steps += [step for name in self._compared for step in self._targeted_old_steps(name)]
        return {step.name: step for step in steps}

    def _step(
        self,
        name: str,
        output: Mapping[str, str],
        inputs: Mapping[str, Any],
        modules: Iterable[str] = (),
        wildcards: Mapping[str, str] | None = None,
        **params: Any,
    ) -> Step:
        """Return a step for this scale.

        Args:
            name: The kind of the step and, after a slash, its subject. The scale is inserted between them.
            output: The paths of the outputs by name.
            inputs: The paths of the inputs by name.
            modules: Components that the script loads by name, and that its imports therefore do not show.
            wildcards: The parts of the subject that the script needs.
            **params: The settings of the step.
        """
        script, *purpose = name.split("/")
        rule = f"describe_{purpose[0]}" if script == "describe" else RULES.get(script, script)
        code = step_code(modules, [f"{rule}.py"])
        if script in STYLED:
            params["styles"] = self._styles[purpose[0] if purpose else ""]
        whole_name = "/".join([script, self.settings.scale, *purpose])
        return Step(whole_name, output, inputs, {**params, "code": code}, wildcards or {})

    def _experiment_steps(self, name: str) -> Iterator[Step]:
        """Yield the steps for the index, comparison, tables and figures of the experiment ``<study>/<experiment>``."""
        experiment, folder = self.plan.experiments[name], f"{self.folder}/{name}"
        yield self._index_step(_index_name(experiment), experiment.rows(experiment.members))
        if name not in self._compared:
            return
        analysis, caption = experiment.analysis, _caption(experiment)
        index = {"index": f"{folder}/runs.csv"}
        comparison = {suffix: f"{folder}/comparison.{suffix}" for suffix in ("tex", "html")}
        yield self._step(
            f"comparisons/{name}",
            {"comparisons": f"{folder}/comparisons.csv", **comparison},
            index,
            analysis={key: analysis[key] for key in ("baseline", "tail", "equivalence_margin")},
            wildcards={"experiment": name},
            **caption,
        )
        listed = hooks.compatibility().old_outputs_in(self.layers.get(experiment.study, ()), experiment.name)
        for family in FORMATS:
            for kind in analysis.get(f"{family}s", []):
                old_names = [old for old in hooks.compatibility().old_output_names(family, kind) if old in listed]
                yield from (self._output_step(name, family, kind, stem, caption) for stem in (kind, *old_names))

    def _targeted_old_steps(self, name: str) -> Iterator[Step]:
        """Yield the steps for those ``targets`` in an experiment that have an earlier name of a table or figure."""
        experiment = self.plan.experiments[name]
        stems = {target.rpartition(".")[0] for target in self.targets}
        for family in FORMATS if stems else ():
            for kind in experiment.analysis.get(f"{family}s", []):
                for old in hooks.compatibility().old_output_names(family, kind):
                    if f"{self.folder}/{name}/{family}s/{old}" in stems:
                        yield self._output_step(name, family, kind, old, _caption(experiment))

    def _output_step(self, name: str, family: str, kind: str, stem: str, caption: Mapping[str, Any]) -> Step:
        """Return the step for a table or figure.

        Args:
            name: The experiment, as ``<study>/<experiment>``.
            family: ``table`` or ``figure``.
            kind: The component that makes it.
            stem: The name of its files, which is ``kind`` or an earlier name of that component.
            caption: The experiment's title and the summary of its runs.
        """
        folder = f"{self.folder}/{name}"
        options = output_options(_analysis(self.plan.experiments[name]), family, kind)
        published = {key: str(packaged.find(options[key])) for key in ("published", "curves") if options.get(key)}
        return self._step(
            f"{family}/{name}/{stem}",
            {suffix: f"{folder}/{family}s/{stem}.{suffix}" for suffix in FORMATS[family]},
            {"index": f"{folder}/runs.csv"} | published,
            [f"outagefl.analysis.{family}s.{kind}"],
            options=options,
            wildcards={"experiment": name, family: stem},
            **caption,
        )

    def _index_step(self, name: str, rows: list[dict[str, Any]]) -> Step:
        runs = list(dict.fromkeys(metrics_file(row["run"]) for row in rows))
        output = {"index": f"{self.folder}/{name}/runs.csv"}
        return self._step(f"index/{name}", output, {"runs": runs}, rows=rows, rows_hash=short_hash(rows))

    def _index_files(self, *, with_copies: bool = True) -> list[str]:
        more = ["more_seeds"] if any(experiment.more for experiment in self.plan.experiments.values()) else []
        names = [_index_name(each) for each in self.plan.experiments.values() if with_copies or not self._is_copy(each)]
        return [f"{self.folder}/{name}/runs.csv" for name in (*names, *more)]

    def _left_out(self) -> list[str]:
        """Return the experiments of the scale that the plan lacks, or has only in part."""
        declared = [
            f"{study}/{name}"
            for study, settings in self.settings.study_settings.items()
            for name, experiment in settings.experiments.items()
            if not experiment.skip
        ]
        return [name for name in declared if name not in self.plan.whole_experiments]

    @cached_property
    def _named_steps(self) -> list[Step]:
        """The steps for the papers' tables and figures, and for the list of them."""
        planned = list(planned_results(self.settings, self.plan, self.full, self.checks, self.wanted))
        if not planned:
            return []
        steps = [self._named_step(each) for each in planned if each.entry.is_written]
        entries = [asdict(each.entry) for each in planned]
        return [*steps, self._step("contents", {"csv": f"{self.folder}/{CONTENTS}"}, {}, entries=entries)]

    def _named_step(self, planned: PlannedResult) -> Step:
        study, name, result = planned.entry.study, planned.entry.name, planned.result
        family = "table" if result.is_table else "figure"
        rows = [vars(cell) for cell in planned.cells]
        inputs: dict[str, Any] = {
            "runs": list(dict.fromkeys(metrics_file(path) for cell in planned.cells for _, path in cell.runs)),
            "published": planned.published_files,
        }
        if result.quantities:
            inputs = {"values": f"{self.folder}/{study}/theory/{result.theory}_values.csv"}
        elif result.theory:
            inputs = {suffix: f"{self.folder}/{study}/theory/{result.theory}.{suffix}" for suffix in FORMATS[family]}
        return self._step(
            f"named_{family}/{study}/{name}",
            {suffix: f"{self.folder}/{study}/{name}.{suffix}" for suffix in FORMATS[family]},
            inputs,
            result=extended_result(study, name, self.settings.study_settings[study], self.full[study]),
            analysis=planned.analysis,
            full=self.full[study],
            is_rehearsal=self.settings.is_rehearsal,
            rows=rows,
            rows_hash=short_hash(rows),
            wildcards={"study": study, "result": name},
            **self._data_of_check(f"{study}/{result.theory}"),
        )

    def _methods_step(self, study: str) -> Step:
        experiments = [each for each in self.plan.experiments.values() if each.study == study]
        files = {"md": "methods.md", "tex": "methods.tex", "bib": "references.bib"}
        stated = ("baseline", "tail", "equivalence_margin", "score")
        return self._step(
            f"methods/{study}",
            {key: f"{self.folder}/{study}/{name}" for key, name in files.items()},
            {
                "indexes": [f"{self.folder}/{_index_name(each)}/runs.csv" for each in experiments],
                "more_seeds": [f"{self.folder}/more_seeds/runs.csv"] if any(each.more for each in experiments) else [],
            },
            experiments=[
                {
                    "name": each.name,
                    "title": each.title,
                    "is_partial": each.is_partial,
                    "added": self.settings.study_settings[study].methods_added_in(each.name),
                    "analysis": {key: _analysis(each)[key] for key in stated if key in each.analysis}
                    | {"tables": [kind for kind in each.analysis.get("tables", ()) if kind == "ranking"]},
                }
                for each in experiments
            ],
            is_rehearsal=self.settings.is_rehearsal,
            citations=citations_of(spec for each in experiments for spec in _one_spec_per_cell(each)),
            wildcards={"study": study},
        )

    def _theory_step(self, name: str) -> Step:
        study, check = name.split("/")
        path = f"{self.folder}/{study}/theory/{check}"
        options = self.checks[name]
        inputs = {}
        if replays_outages(options):
            traces = readable_traces(options, self.plan, self.settings)
            inputs = {f"trace {row}": f"results/{trace}" for row, trace in traces.items()}
            inputs["published"] = str(packaged.find(options["published"]))
        return self._step(
            f"theory/{name}",
            {"findings": f"{path}.csv", "values": f"{path}_values.csv", "pdf": f"{path}.pdf", "png": f"{path}.png"},
            inputs,
            theory_modules(options, engine_of_check(self.settings.study_settings[study], options)),
            settings=options,
            wildcards={"study": study, "check": check},
            **self._data_of_check(name),
        )

    def _data_of_check(self, name: str) -> dict[str, Any]:
        """Return the parameter ``data``, a note for captions, if a check reads other traces than official downloads."""
        paths = readable_traces(self.checks[name], self.plan, self.settings).values() if name in self.checks else ()
        sources = [self.plan.sources[str(self.plan.inputs[path].source)] for path in paths]
        own = sorted({source.name for source in sources if source.local and not source.is_official_copy})
        return {"data": f"{' and '.join(own)} from local files, not verified"} if own else {}

    def _claims_step(self) -> Step:
        experiments = {
            name: registry.experiment_settings(self.settings, name, experiment.analysis_settings)
            for name, experiment in self.plan.experiments.items()
            if not self._is_copy(experiment)
        }
        output = {suffix: f"{self.folder}/claims.{suffix}" for suffix in ("csv", "html", "tex")}
        details = {key: f"{self.folder}/{name}" for key, name in CLAIM_DETAILS.items()}
        if any(self.registry.values()) or any(path in self.targets for path in details.values()):
            output |= details
        published = {str(packaged.find(each["published"])) for each in experiments.values() if each["published"]}
        # This withholds every verdict, however short the study's own runs are.
        rehearsed = {study: {**full, "demonstration": "a rehearsal"} for study, full in self.full.items()}
        findings = [f"{self.folder}/findings.csv"] if self.checks else []
        return self._step(
            "claims",
            output,
            {"indexes": self._index_files(with_copies=False), "findings": findings, "published": sorted(published)},
            {
                "outagefl.analysis.stats.contrasts",
                "outagefl.analysis.measurements.measures",
                *registry.claim_modules(self.registry),
            },
            claims=self.registry,
            full=rehearsed if self.settings.is_rehearsal else self.full,
            checks={
                study: settings.content.get("theory", {}) for study, settings in self.settings.study_settings.items()
            },
            titles={study: settings.title for study, settings in self.settings.study_settings.items()},
            scale=self.settings.scale,
            experiments=experiments,
        )

    def _report_step(self, steps: list[Step]) -> Step:
        """Return the step for the report, which shows the outputs of all given steps."""
        experiments = {
            name: {key: experiment.analysis.get(key, []) for key in ("figures", "tables")}
            for name, experiment in self._compared.items()
        }
        return self._step(
            "report",
            {"page": f"{self.folder}/report.html", "figures": f"{self.folder}/figures.tex"},
            {"shown": [path for step in steps for path in step.output.values()], "page": template_files()},
            scale=self.settings.scale,
            experiments=experiments,
            checks=list(self.checks),
            evidence=shipped_checksums(),
        )

    def _description_steps(self) -> list[Step]:
        """Return the steps that describe the data sets, partitions and traces in use, and the step for their page."""
        steps: list[Step] = []
        shown: dict[str, dict[str, list[str]]] = {}
        for what, names in to_describe(self.plan).items():
            for name, path in names.items():
                folder = f"{self.folder}/describe/{what}/{name}"
                output = {key: f"{folder}/{file}" for key, file in DESCRIBED[what].items()}
                planned = self.plan.inputs[path]
                inputs = {kind: f"results/{each}" for kind, each in {what: path, **planned.needs}.items()}
                source = self.plan.sources[str(self.plan.inputs[planned.needs.get("dataset", path)].source)]
                steps.append(self._step(f"describe/{what}/{name}", output, inputs, what=what, title=source.title))
                shown.setdefault(what, {})[name] = [output[key] for key in output if key not in NOT_ON_PAGE]
        page = {"page": f"{self.folder}/describe/report.html"}
        made = {"shown": [file for step in steps for file in step.output.values()], "page": template_files()}
        return [*steps, self._step("describe_report", page, made, scale=self.settings.scale, described=shown)]
