# Checks the papers' theory and claims, and writes the report that shows all results.


# Checks one theoretical statement numerically. It reads no runs.
rule theory:
    input:
        traces=manifests("theory/{scale}/{study}/{check}"),
        published=planned("theory/{scale}/{study}/{check}", "published"),
    output:
        findings="results/{scale}/{study}/theory/{check}.csv",
        table="results/{scale}/{study}/theory/{check}_values.csv",
        pdf="results/{scale}/{study}/theory/{check}.pdf",
        png=report(
            "results/{scale}/{study}/theory/{check}.png",
            category="{study}/theory",
            labels={"result": "{check}"},
        ),
        record="results/provenance/theory/{scale}/{study}/{check}.json",
    log:
        "results/logs/theory/{scale}/{study}/{check}.log",
    benchmark:
        "results/benchmarks/theory/{scale}/{study}/{check}.tsv"
    wildcard_constraints:
        scale=SCALE,
        study=NAME,
        check=f"{NAME}(?<!_values)",
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("theory/{scale}/{study}/{check}"),
    script:
        "../scripts/theory.py"


# Collects the findings of all theory checks.
rule findings:
    input:
        findings=planned("findings/{scale}", "findings"),
    output:
        csv="results/{scale}/findings.csv",
        html=report("results/{scale}/findings.html", category="Claims", labels={"result": "theory"}),
        record="results/provenance/findings/{scale}.json",
    log:
        "results/logs/findings/{scale}.log",
    benchmark:
        "results/benchmarks/findings/{scale}.tsv"
    wildcard_constraints:
        scale=SCALE,
    localrule: True
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("findings/{scale}"),
    script:
        "../scripts/findings.py"


# Gives every published claim a verdict, from the runs and the findings.
rule claims:
    input:
        indexes=indexes_of_claims(has_details=True),
        findings=planned("claims/{scale}", "findings"),
        published=planned("claims/{scale}", "published"),
    output:
        csv="results/{scale}/claims.csv",
        reasons="results/{scale}/claims.json",
        calibration="results/{scale}/calibration.csv",
        tex="results/{scale}/claims.tex",
        html=report(
            "results/{scale}/claims.html", category="Claims", labels={"result": "all claims"}
        ),
        pdf="results/{scale}/claims.pdf",
        png=report(
            "results/{scale}/claims.png", category="Claims", labels={"result": "headline claims"}
        ),
        stability_csv="results/{scale}/stability.csv",
        stability_pdf="results/{scale}/stability.pdf",
        stability_png=report(
            "results/{scale}/stability.png", category="Claims", labels={"result": "stability"}
        ),
        record="results/provenance/claims/{scale}.json",
    log:
        "results/logs/claims/{scale}.log",
    benchmark:
        "results/benchmarks/claims/{scale}.tsv"
    wildcard_constraints:
        scale=SCALE,
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("claims/{scale}"),
    script:
        "../scripts/claims.py"


# Replaces the rule above if no study has claims. It writes only the empty tables, which commands and the report read.
rule no_claims:
    input:
        indexes=indexes_of_claims(has_details=False),
        findings=planned("claims/{scale}", "findings"),
        published=planned("claims/{scale}", "published"),
    output:
        csv="results/{scale}/claims.csv",
        reasons="results/{scale}/claims.json",
        tex="results/{scale}/claims.tex",
        html="results/{scale}/claims.html",
        record="results/provenance/claims/{scale}.json",
    log:
        "results/logs/claims/{scale}.log",
    benchmark:
        "results/benchmarks/claims/{scale}.tsv"
    wildcard_constraints:
        scale=SCALE,
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("claims/{scale}"),
    script:
        "../scripts/claims.py"


# Describes a study's runs in words for a paper, and collects the references of their components.
rule methods:
    input:
        indexes=planned("methods/{scale}/{study}", "indexes"),
        more_seeds=planned("methods/{scale}/{study}", "more_seeds"),
    output:
        md="results/{scale}/{study}/methods.md",
        tex="results/{scale}/{study}/methods.tex",
        bib="results/{scale}/{study}/references.bib",
        record="results/provenance/methods/{scale}/{study}.json",
    log:
        "results/logs/methods/{scale}/{study}.log",
    benchmark:
        "results/benchmarks/methods/{scale}/{study}.tsv"
    wildcard_constraints:
        scale=SCALE,
        study=one_of(PROJECT.config.studies),
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("methods/{scale}/{study}"),
    script:
        "../scripts/methods.py"


rule resolved_config:
    output:
        config="results/{scale}/config.yaml",
        record="results/provenance/config/{scale}.json",
    log:
        "results/logs/config/{scale}.log",
    benchmark:
        "results/benchmarks/config/{scale}.tsv"
    wildcard_constraints:
        scale=SCALE,
    localrule: True
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("config/{scale}"),
    script:
        "../scripts/resolved_config.py"


# Reads the outputs of all rules in this file, in analysis.smk and in named.smk.
# {job} is the scale. The wildcard keeps this name because workflows that override the rule refer to it.
rule report:
    input:
        results=planned("report/{job}", "shown"),
        templates=planned("report/{job}", "page"),
    output:
        page="results/{job}/report.html",
        figures="results/{job}/figures.tex",
        record="results/provenance/report/{job}.json",
    log:
        "results/logs/report/{job}.log",
    benchmark:
        "results/benchmarks/report/{job}.tsv"
    wildcard_constraints:
        job=SCALE,
    conda:
        "../../envs/environment.yaml"
    params:
        **step_params("report/{job}"),
    script:
        "../scripts/report.py"
