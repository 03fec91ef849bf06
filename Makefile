# outagefl: every target sets up what it needs. `make help` lists them.
# A scale in place of the configured one: make reproduce SCALE=laptop
SCALE ?=
CORES ?= all
PYTHON ?= python3
# PyTorch's build, cu130 or for older GPUs and drivers cu126. It stays until you name another: make setup TORCH_BUILD=cu126
TORCH_BUILD ?=
# The hours of training that `make reproduce` may spend on more seeds, in place of the scale's `hours`
HOURS ?=
# A part of the scale: make reproduce SCALE=paper ONLY=fedswe/table_2 BUDGET=10. REHEARSE=true tries it with a few rounds.
ONLY ?=
BUDGET ?=
REHEARSE ?=
# Sources from local paths: make reproduce SCALE=laptop LOCAL="emnist: /data/gzip.zip"
LOCAL ?=
# More to describe: make describe DESCRIBE="cifar100, femnist"
DESCRIBE ?=
# Other keys of config.yaml: make reproduce CONFIG="device=cpu offline=true"
CONFIG ?=
# Anything else for Snakemake, or pytest: make reproduce ARGS="--keep-incomplete"
ARGS ?=
# What `make why` is asked about, a file or an experiment: make why TARGET=sfg/outages
TARGET ?=

# Containers often set it. Then each of many jobs would compile the library anew.
unexport PYTHONDONTWRITEBYTECODE

VENV := .venv
# Programs run as modules: the scripts in .venv/bin hold the path that this folder had when they were installed.
RUN := $(VENV)/bin/python -m
INSTALL := install --quiet --disable-pip-version-check --no-compile -r
# An option with its value as one word for the shell; nothing without a value.
flag = $(if $(2),$(1) '$(subst ','\'',$(2))')
SETTINGS := $(call flag,--pairs,$(CONFIG)) $(call flag,--scale,$(SCALE))
SETTINGS += $(call flag,--only,$(ONLY)) $(call flag,--budget,$(BUDGET)) $(call flag,--config,$(if $(REHEARSE),rehearse=$(REHEARSE)))
SETTINGS += $(call flag,--config,$(if $(LOCAL),local={$(LOCAL)}))
SETTINGS += $(call flag,--config,$(if $(DESCRIBE),describe=[$(DESCRIBE)]))
LAUNCH := $(SETTINGS) --cores='$(CORES)' -- $(ARGS)
OUTAGEFL := PYTHONPATH=workflow $(RUN) outagefl
# Workers take whole files, in the order of tests/order.py, so a module's fixtures are made only once.
PYTEST := $(RUN) pytest -p tests.order --dist loadfile --no-loadscope-reorder
SOURCES := workflow/outagefl workflow/scripts workflow/templates examples envs tests benchmarks docs

# make itself would take a misspelled variable, or SEEDS=3, without a word.
KNOWN := SCALE ONLY BUDGET REHEARSE CORES PYTHON TORCH_BUILD HOURS LOCAL DESCRIBE CONFIG ARGS TARGET
GIVEN := $(foreach name,$(.VARIABLES),$(if $(filter command,$(origin $(name))),$(name)))
ifneq ($(filter-out $(KNOWN),$(GIVEN)),)
$(error $(firstword $(filter-out $(KNOWN),$(GIVEN))): unknown variable; expected one of $(KNOWN). Keys of the configuration: CONFIG="key=value …")
endif

INSTALLED_BUILD := $(or $(shell cat $(VENV)/.torch-build 2>/dev/null),cu130)
BUILD := $(or $(TORCH_BUILD),$(INSTALLED_BUILD))
ifneq ($(BUILD),$(firstword $(filter cu130 cu126,$(BUILD))))
$(error TORCH_BUILD=$(BUILD): expected cu130 or cu126)
endif

.DEFAULT_GOAL := help
.PHONY: help setup doctor estimate costs init reproduce report watch describe claims dry-run why verify archive orphans test test-slow test-gpu lint options evidence declare site lock clean-results

help: ## list the targets
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 18
	@echo 'Options: SCALE=quick|paper  ONLY=NAME  BUDGET=HOURS  REHEARSE=true  CORES=all|N  HOURS=N  LOCAL="source: path"  CONFIG="key=value"  ARGS="…"  PYTHON=python3  TORCH_BUILD=cu126'

setup: $(VENV)/.ready ## create .venv with the pinned dependencies

ifneq ($(BUILD),$(INSTALLED_BUILD))
$(VENV)/.ready: FORCE
FORCE:
endif

$(VENV)/.ready: envs/requirements.lock envs/requirements-dev.lock envs/add_library.py $(VENV)/bin/python | $(VENV)/bin/outagefl
	@echo 'Installing PyTorch, Snakemake and what they need into $(VENV): two to five minutes, 7 GB of disk.'
	@rm -f $@
	@$(RUN) pip $(INSTALL) envs/requirements-pip.lock
	@PYTHONPATH=workflow $(VENV)/bin/python envs/install.py envs/requirements.lock envs/requirements-dev.lock --build $(BUILD)
	@$(VENV)/bin/python envs/add_library.py
	@$(VENV)/bin/python envs/precompile.py
	@touch $@

$(VENV)/bin/outagefl: | $(VENV)/bin/python
	@install envs/outagefl.sh $@

# Missing, or a link to a Python that is no longer there.
$(VENV)/bin/python:
	@$(PYTHON) envs/check_platform.py
	$(PYTHON) -m venv --clear $(VENV)

init: $(VENV)/.ready ## write config/local.yaml for your settings, and a Slurm profile
	@$(OUTAGEFL) init $(ARGS) $(SETTINGS)

doctor: $(VENV)/.ready ## test in minutes whether SCALE will work here, or on a cluster (ARGS="--profile …")
	@$(OUTAGEFL) doctor $(LAUNCH)

estimate: $(VENV)/.ready ## estimate the time, memory and downloads of `reproduce`
	@$(OUTAGEFL) estimate --cores='$(CORES)' $(ARGS) $(SETTINGS)

costs: $(VENV)/.ready ## measure how fast this machine trains at SCALE, for `estimate`
	@$(OUTAGEFL) costs $(ARGS) $(SETTINGS)

reproduce: $(VENV)/.ready ## run the studies at SCALE and write the report
	@$(OUTAGEFL) reproduce $(call flag,--hours,$(HOURS)) $(LAUNCH)

report: $(VENV)/.ready ## an earlier name of `reproduce HOURS=0`; unlike `outagefl report`, it trains missing runs
	@echo 'note: `make report` trains missing runs, as `make reproduce HOURS=0` does. `outagefl report` rebuilds a report without training.' >&2
	@$(OUTAGEFL) reproduce --hours 0 $(LAUNCH)

watch: $(VENV)/.ready ## show the accuracy of running and finished runs in the browser
	@$(OUTAGEFL) watch $(ARGS)

claims: $(VENV)/.ready ## print the verdicts on the published claims at SCALE
	@$(OUTAGEFL) claims $(ARGS) $(SETTINGS)

describe: $(VENV)/.ready ## plot the data sets, partitions and traces that SCALE uses
	@$(OUTAGEFL) describe $(LAUNCH)

dry-run: $(VENV)/.ready ## list the jobs that `reproduce` would start
	@$(OUTAGEFL) dry-run $(LAUNCH)

why: $(VENV)/.ready ## explain why `reproduce` would run its jobs, for TARGET or for everything
	@$(OUTAGEFL) why $(call flag,,$(TARGET)) $(ARGS) $(SETTINGS)

verify: $(VENV)/.ready ## list the results at SCALE that are missing, damaged or edited
	@$(OUTAGEFL) verify $(ARGS) $(SETTINGS)

archive: $(VENV)/.ready ## pack the results at SCALE into a zip file (ARGS=--with-inputs adds partitions and other inputs)
	@$(OUTAGEFL) archive $(ARGS) $(SETTINGS)

orphans: $(VENV)/.ready ## list cached runs that are no longer needed (ARGS=--remove deletes them after confirmation)
	@$(OUTAGEFL) orphans $(ARGS) $(SETTINGS)

test: tests $(VENV)/.ready ## run the quick tests: every layer, and one tiny run of the whole workflow
	$(PYTEST) -n 2 -m 'not slow' $(ARGS)

# These often wait for other processes, so a third worker keeps two cores busy.
test-slow: tests $(VENV)/.ready $(VENV)/flwr/.ready ## run all other tests: workflows, Slurm, the emulated GPU, the manual's examples
	$(PYTEST) -n 3 -m slow $(ARGS)

test-gpu: tests $(VENV)/.ready ## run the GPU tests and benchmark on this machine's GPU, and write gpu-report.txt
	@PYTHONPATH=workflow $(RUN) tests.gpu.report $(ARGS)

# Tests compare our server rules with flwr's, whose requirements conflict with our lock.
$(VENV)/flwr/.ready: envs/requirements-flwr.lock $(VENV)/bin/python | $(VENV)/.ready
	$(RUN) venv --clear --without-pip $(@D)
	$(RUN) pip --python $(@D) $(INSTALL) $<
	@touch $@

tests:
	@echo 'There is no tests/: it belongs to the repository, not to archives of results.'; exit 1

lint: $(VENV)/.ready ## check formatting, style, types, the workflow, licences and citation
	$(RUN) ruff format --check $(SOURCES)
	$(RUN) ruff check $(SOURCES)
	$(RUN) mypy
	$(RUN) snakefmt --check Snakefile workflow/Snakefile workflow/doctor/Snakefile workflow/rules
	$(RUN) snakemake --lint
	$(RUN) reuse lint --quiet
	$(RUN) check_jsonschema --builtin-schema vendor.citation-file-format CITATION.cff

declare: $(VENV)/.ready ## for maintainers: mark the simulator as released, if it still reproduces the recorded runs
	PYTHONPATH=workflow $(RUN) tests.recorded declare

options: $(VENV)/.ready ## regenerate the reference of options and commands, and the schemas for editors
	@PYTHONPATH=workflow $(VENV)/bin/python docs/write_options.py
	@PYTHONPATH=workflow $(VENV)/bin/python docs/write_commands.py

# Writes the evidence of the rebuilt scale $(1) to the folder $(2), with the figures $(3).
write_evidence = $(OUTAGEFL) evidence "$$scratch/results/$(1)" --output $(2) $(addprefix --figure ,$(3))

PAPER_FIGURES = dflaa/figure_4 dflaa/figure_5 dflaa/figure_6 dflaa/soft_dsgd/accuracy_over_time \
	fedswe/figure_10_start sfg/figure_2

evidence: $(VENV)/.ready ## regenerate docs/evidence from the runs in recorded/, and the tables of results in the docs
	@scratch=$$(mktemp -d) && trap 'rm -r "$$scratch"' EXIT && \
		$(OUTAGEFL) report recorded --output "$$scratch" >/dev/null && \
		$(call write_evidence,paper,docs/evidence,$(PAPER_FIGURES)) && \
		$(call write_evidence,full_cpu,docs/evidence/full_cpu,fedswe/dynamics/accuracy_over_time) && \
		cp "$$scratch/report.html" docs/evidence/report.html && \
		$(OUTAGEFL) report recorded/benchmark.tar.xz --output "$$scratch/benchmark" >/dev/null && \
		cp "$$scratch"/benchmark/results/*/benchmark/table.csv "$$scratch"/benchmark/results/*/benchmark/figure.png docs/evidence/benchmark
	@PYTHONPATH=workflow $(VENV)/bin/python docs/write_evidence.py
	@PYTHONPATH=workflow $(VENV)/bin/python docs/write_results.py

# Its pages lie as in the repository, so a link between files leads to the same place on both. Each layer of the library
# gets a page with its docstrings.
site: site/venv/.ready ## build the documentation site in site/html
	@mkdir -p site/pages
	@ln -sfn $(addprefix ../../,README.md CHANGELOG.md CONTRIBUTING.md CITATION.cff benchmarks config docs examples profiles workflow) site/pages
	@for layer in study data simulation execution analysis rank interactive commands; do echo "::: outagefl.$$layer" >site/pages/$$layer.md; done
	NO_MKDOCS_2_WARNING=1 site/venv/bin/python -m mkdocs build --strict
	@echo 'Open site/html/index.html. The search needs a server: $(PYTHON) -m http.server --directory site/html'

site/venv/.ready: envs/requirements-site.lock
	$(PYTHON) -m venv --clear site/venv
	site/venv/bin/python -m pip $(INSTALL) $<
	@touch $@

lock: ## resolve pyproject.toml and envs/requirements-*.in into the lock files (needs uv)
	cd envs && uv pip compile --quiet --universal --python-version 3.11 --no-annotate --no-header ../pyproject.toml -o requirements.lock
	cd envs && uv pip compile --quiet --universal --python-version 3.11 --no-annotate --no-header requirements-dev.in -o requirements-dev.lock
	cd envs && uv pip compile --quiet --universal --python-version 3.11 --no-annotate --no-header requirements-site.in -o requirements-site.lock
	cd envs && uv pip compile --quiet --universal --python-version 3.11 --no-annotate --no-header requirements-flwr.in -o requirements-flwr.lock
	cd envs && uv pip compile --quiet --universal --python-version 3.11 --no-annotate --no-header requirements-pip.in -o requirements-pip.lock

clean-results: ## delete results/ after confirmation
	@test -d results || { echo "There is no results/."; exit 0; }; \
	du -sh results; \
	printf 'Delete results/ with all trained runs? [y/N] '; \
	read answer; \
	if [ "$$answer" = y ]; then rm -r results && echo Deleted.; else echo Kept.; fi
