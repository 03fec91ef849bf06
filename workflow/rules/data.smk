# Downloads the sources, and converts each into arrays that can be read without loading them whole.

# Only missing files are outputs of `download`. An existing file is a plain input, so that --forceall and
# --delete-all-output leave it alone.
DOWNLOADS = {
    path: file
    for source in PIPELINE.plan.catalog.values()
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
    priority: jobs.DOWNLOAD_PRIORITY
    localrule: True
    conda:
        "../../envs/environment.yaml"
    params:
        file=lambda w, output: DOWNLOADS[output[0]],
        offline=SETTINGS.get("offline", False),
    script:
        "../scripts/download.py"


# Converts one source into a data set or an availability trace in the cache. The source is a download, bundled data, or
# the files that the key `local` names. training.smk explains the cache and its manifests.
rule data:
    input:
        # Modification times do not matter, because the checksums are part of the cache keys.
        downloads=ancient(downloaded_files),
    output:
        manifest="results/.manifests/{job}.json",
    log:
        "results/logs/{job}.log",
    benchmark:
        "results/benchmarks/{job}.tsv"
    wildcard_constraints:
        job="data/.+",
    priority: job_priority
    conda:
        "../../envs/environment.yaml"
    resources:
        mem_mb=lambda w, attempt: 3000 * attempt,
        runtime=lambda w, attempt: 30 * attempt,
    params:
        datasets=missing_in("results/inputs/dataset/"),
        traces=missing_in("results/inputs/trace/"),
        device_tables=missing_in("results/inputs/device_table/"),
        entries=all_entries,
    script:
        "../scripts/data.py"
