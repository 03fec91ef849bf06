# Data: download sources, and turn each into arrays that are read without being loaded as a whole.
# A file that is there is an input like any other, so --forceall and --delete-all-output leave it alone.
DOWNLOADS = {
    path: file
    for source in PIPELINE.plan.sources.values()
    for path, file in source.downloads.items()
    if not Path(path).exists()
}


rule download:
    output:
        protected("resources/{source}/{file}"),
    log:
        "results/logs/download/{source}/{file}.log",
    benchmark:
        "results/benchmarks/download/{source}/{file}.tsv"
    wildcard_constraints:
        source=one_of(Path(path).parent.name for path in DOWNLOADS),
        file=one_of(file["name"] for file in DOWNLOADS.values()),
    localrule: True
    conda:
        "../../envs/environment.yaml"
    params:
        file=lambda w, output: DOWNLOADS[output[0]],
        offline=SETTINGS.get("offline", False),
    script:
        "../scripts/download.py"


# Fills results/inputs/dataset/ and results/inputs/trace/, from downloads, bundled data or `local` files.
rule data:
    input:
        downloads=ancient(upstream("resources/")),  # their checksums are part of the hashes
    output:
        manifest="results/.manifests/{job}.json",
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
    params:
        **cache_params(),
    script:
        "../scripts/data.py"
