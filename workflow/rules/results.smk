# Results, in the order in which they are made:
# 1. analysis: index, comparison, tables and figures of each experiment; theory: the checks of each study, without runs;
# 2. claims: what the papers say, held against the runs and the theory;
# 3. report: one page that shows everything.
# In: results/runs/, config/claims.yaml, config/published/. Out: results/<scale>/. Which job makes which file, and from what:
# workflow/outagefl/analysis/outputs.py.


rule analysis:
    input:
        needs,
    output:
        temp(touch("results/.jobs/{job}.done")),
    log:
        "results/logs/{job}.log",
    benchmark:
        "results/benchmarks/{job}.tsv"
    wildcard_constraints:
        job="analysis/.+",
    conda:
        "../../envs/environment.yaml"
    script:
        "../scripts/steps.py"


use rule analysis as theory with:
    wildcard_constraints:
        job="theory/.+",


use rule analysis as claims with:
    wildcard_constraints:
        job="claims/.+",


# In full, since workflows that use this one as a module change it (`use rule report from …`), and Snakemake finds no rule there
# that inherits from another.
rule report:
    input:
        needs,
    output:
        temp(touch("results/.jobs/{job}.done")),
    log:
        "results/logs/{job}.log",
    benchmark:
        "results/benchmarks/{job}.tsv"
    wildcard_constraints:
        job="report/.+",
    conda:
        "../../envs/environment.yaml"
    script:
        "../scripts/steps.py"


use rule analysis as descriptions with:
    wildcard_constraints:
        job="descriptions/.+",


# Tables and figures of what goes into the studies: data sets, partitions and traces.
rule describe:
    input:
        markers(JOBS.of_kind("descriptions")) or f"results/{SCALE}/describe/report.html",


# Any file of the results may be a target. The job that makes it does not declare it, so this rule names it: as a log, since
# Snakemake would delete an output before it runs the job, and takes one that exists for up to date. A file that is up to date
# waits for one that is there: Snakemake would run a rule without any input every time.
rule file:
    input:
        lambda w: markers(filter(None, [JOBS.maker.get(f"results/{w.file}")]))
        or str(WORKFLOW / "Snakefile"),
    log:
        "results/{file}",
    wildcard_constraints:
        file=one_of(path.removeprefix("results/") for path in FILES),
