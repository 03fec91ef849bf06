# Data: download sources, and turn each into arrays that are read without being loaded as a whole.
# In: config/sources.yaml, or files of one's own (`local`). Out: resources/<source>/<file>, results/inputs/{dataset,trace}/.
DOWNLOADS = {
    path: file for source in PLAN.sources.values() for path, file in source.downloads.items()
}


rule download:
    input:
        start,
    output:
        protected("resources/{source}/{file}"),
    log:
        "results/logs/download/{source}/{file}.log",
    benchmark:
        "results/benchmarks/download/{source}/{file}.tsv"
    wildcard_constraints:
        source=one_of(PLAN.sources),
        file=one_of(file["name"] for file in DOWNLOADS.values()),
    localrule: True
    conda:
        "../../envs/environment.yaml"
    params:
        file=lambda w, output: DOWNLOADS[output[0]],
        offline=SETTINGS.get("offline", False),
    script:
        "../scripts/download.py"


rule data:
    input:
        needs,
    output:
        temp(touch("results/.jobs/{job}.done")),
    log:
        "results/logs/{job}.log",
    benchmark:
        "results/benchmarks/{job}.tsv"
    wildcard_constraints:
        job="data/.+",
    conda:
        "../../envs/environment.yaml"
    resources:
        mem_mb=lambda w, attempt: 1500 * attempt,
        runtime=lambda w, attempt: 30 * attempt,
    script:
        "../scripts/steps.py"
