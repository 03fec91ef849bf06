# Turns the runs of an experiment into paired tests, tables and figures. Each result gets a provenance record.
#
# Each job is a step that a class in workflow/outagefl/analysis/steps/kinds/ defines, and that planning.py beside that
# folder plans with the options of the study. The script receives the step as the parameter `work`. The class also lists
# the output paths, because commands need them without Snakemake. tests/workflow/test_rules.py checks that they equal the
# outputs of the rules.


# Writes the index of an experiment's runs. All other analysis reads this index, so `-R analysis` repeats all of it.
# {job} is scale/study/experiment, with /partial at its end if a selection has only some of the runs, or
# scale/more_seeds for the runs that interim analyses add.
rule analysis:
    input:
        runs=manifests("index/{job}"),
    output:
        csv="results/{job}/runs.csv",
        record="results/provenance/index/{job}.json",
    log:
        "results/logs/index/{job}.log",
    benchmark:
        "results/benchmarks/index/{job}.tsv"
    wildcard_constraints:
        job=f"{SCALE}/(?:{EXPERIMENT}(?:/partial)?|more_seeds)",
    localrule: True
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("index/{job}"),
    script:
        "../scripts/analysis.py"


# Compares every method of an experiment with each baseline in paired tests.
rule comparisons:
    input:
        runs="results/{scale}/{experiment}/runs.csv",
    output:
        comparisons="results/{scale}/{experiment}/comparisons.csv",
        tex="results/{scale}/{experiment}/comparison.tex",
        html=report(
            "results/{scale}/{experiment}/comparison.html",
            category="{experiment}",
            labels={"result": "methods compared"},
        ),
        record="results/provenance/comparisons/{scale}/{experiment}.json",
    log:
        "results/logs/comparisons/{scale}/{experiment}.log",
    benchmark:
        "results/benchmarks/comparisons/{scale}/{experiment}.tsv"
    wildcard_constraints:
        scale=SCALE,
        experiment=EXPERIMENT,
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("comparisons/{scale}/{experiment}"),
    script:
        "../scripts/comparisons.py"


rule table:
    input:
        runs="results/{scale}/{experiment}/runs.csv",
        published=planned("table/{scale}/{experiment}/{table}", "published"),
        curves=planned("table/{scale}/{experiment}/{table}", "curves"),
    output:
        csv="results/{scale}/{experiment}/tables/{table}.csv",
        tex="results/{scale}/{experiment}/tables/{table}.tex",
        html=report(
            "results/{scale}/{experiment}/tables/{table}.html",
            category="{experiment}",
            labels={"result": "{table}"},
        ),
        record="results/provenance/table/{scale}/{experiment}/{table}.json",
    log:
        "results/logs/table/{scale}/{experiment}/{table}.log",
    benchmark:
        "results/benchmarks/table/{scale}/{experiment}/{table}.tsv"
    wildcard_constraints:
        scale=SCALE,
        experiment=EXPERIMENT,
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("table/{scale}/{experiment}/{table}"),
    script:
        "../scripts/table.py"


rule figure:
    input:
        runs="results/{scale}/{experiment}/runs.csv",
        published=planned("figure/{scale}/{experiment}/{figure}", "published"),
        curves=planned("figure/{scale}/{experiment}/{figure}", "curves"),
    output:
        pdf="results/{scale}/{experiment}/figures/{figure}.pdf",
        png=report(
            "results/{scale}/{experiment}/figures/{figure}.png",
            category="{experiment}",
            labels={"result": "{figure}"},
        ),
        record="results/provenance/figure/{scale}/{experiment}/{figure}.json",
    log:
        "results/logs/figure/{scale}/{experiment}/{figure}.log",
    benchmark:
        "results/benchmarks/figure/{scale}/{experiment}/{figure}.tsv"
    wildcard_constraints:
        scale=SCALE,
        experiment=EXPERIMENT,
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("figure/{scale}/{experiment}/{figure}"),
    script:
        "../scripts/figure.py"


# Merges the indexes of all experiments.
rule runs:
    input:
        indexes=planned("runs/{scale}", "indexes"),
    output:
        csv="results/{scale}/runs.csv",
        record="results/provenance/runs/{scale}.json",
    log:
        "results/logs/runs/{scale}.log",
    benchmark:
        "results/benchmarks/runs/{scale}.tsv"
    wildcard_constraints:
        scale=SCALE,
    localrule: True
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("runs/{scale}"),
    script:
        "../scripts/runs.py"
