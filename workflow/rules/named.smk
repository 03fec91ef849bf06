# Makes the papers' own tables and figures, which a study declares under `results`. Each reads only the runs that it
# shows, so as a target it trains only those. Cells outside the selection are shown as not trained.

# Other files in a study's folder may come from a user's rules.
RESULT = one_of(
    name for study in PROJECT.resolved.study_settings.values() for name in study.results
)


rule named_table:
    input:
        runs=manifests("named_table/{scale}/{study}/{result}"),
        published=planned("named_table/{scale}/{study}/{result}", "published"),
        theory=planned("named_table/{scale}/{study}/{result}", "values"),
    output:
        csv="results/{scale}/{study}/{result}.csv",
        tex="results/{scale}/{study}/{result}.tex",
        html=report(
            "results/{scale}/{study}/{result}.html",
            category="{study}",
            labels={"result": "{result}"},
        ),
        record="results/provenance/named_table/{scale}/{study}/{result}.json",
    log:
        "results/logs/named_table/{scale}/{study}/{result}.log",
    benchmark:
        "results/benchmarks/named_table/{scale}/{study}/{result}.tsv"
    wildcard_constraints:
        scale=SCALE,
        study=one_of(PROJECT.config.studies),
        result=RESULT,
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("named_table/{scale}/{study}/{result}"),
    script:
        "../scripts/named_table.py"


rule named_figure:
    input:
        runs=manifests("named_figure/{scale}/{study}/{result}"),
        published=planned("named_figure/{scale}/{study}/{result}", "published"),
        theory_pdf=planned("named_figure/{scale}/{study}/{result}", "pdf"),
        theory_png=planned("named_figure/{scale}/{study}/{result}", "png"),
    output:
        pdf="results/{scale}/{study}/{result}.pdf",
        png=report(
            "results/{scale}/{study}/{result}.png",
            category="{study}",
            labels={"result": "{result}"},
        ),
        record="results/provenance/named_figure/{scale}/{study}/{result}.json",
    log:
        "results/logs/named_figure/{scale}/{study}/{result}.log",
    benchmark:
        "results/benchmarks/named_figure/{scale}/{study}/{result}.tsv"
    wildcard_constraints:
        scale=SCALE,
        study=one_of(PROJECT.config.studies),
        result=RESULT,
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("named_figure/{scale}/{study}/{result}"),
    script:
        "../scripts/named_figure.py"


# Lists all named results with their state.
rule contents:
    output:
        csv="results/{scale}/contents.csv",
        record="results/provenance/contents/{scale}.json",
    log:
        "results/logs/contents/{scale}.log",
    benchmark:
        "results/benchmarks/contents/{scale}.tsv"
    wildcard_constraints:
        scale=SCALE,
    localrule: True
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("contents/{scale}"),
    script:
        "../scripts/contents.py"
