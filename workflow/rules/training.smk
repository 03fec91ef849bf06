# Draws the scenarios, trains the runs and tunes hyperparameters.
#
# These rules and `data` write to a cache. The path of each cache entry ends in its cache key, a hash of everything that
# defines the entry. Entries are not declared as outputs, because Snakemake deletes the outputs of a job that fails or is
# forced. So the four rules follow one pattern:
#
#   input    the manifests of the jobs whose entries this job reads
#   params   `missing_in(folder)`: the entries that the job makes in that folder, because the cache lacks them
#            `entries`: all entries of the job, cached or not
#   output   the job's manifest, a file that lists `entries`
#
# {job} is a name such as train/sfg-digits-outages-dfedavg-s100-1a2b3c4d, which ends in a hash of the job's entries.
# workflow/outagefl/execution/cache/jobs.py decides which entries share a job, and which jobs start first.


# Draws what all methods share for a seed: how the data are split, who is connected, and who is online in which round.
rule scenarios:
    input:
        datasets_and_traces=manifests_from("data"),
        other_scenarios=manifests_from("scenarios"),
    output:
        manifest="results/.manifests/{job}.json",
    log:
        "results/logs/{job}.log",
    benchmark:
        "results/benchmarks/{job}.tsv"
    wildcard_constraints:
        job="scenarios/.+",
    priority: job_priority
    conda:
        "../../envs/environment.yaml"
    resources:
        mem_mb=lambda w, attempt: 2000 * attempt,
        runtime=lambda w, attempt: 60 * attempt,
    params:
        holdout_datasets=missing_in("results/inputs/dataset/"),  # for tuning trials
        partitions=missing_in("results/inputs/partition/"),
        topologies=missing_in("results/inputs/topology/"),
        links=missing_in("results/inputs/links/"),
        speeds=missing_in("results/inputs/speeds/"),
        devices=missing_in("results/inputs/devices/"),
        communities=missing_in("results/inputs/communities/"),
        probabilities=missing_in("results/inputs/probability/"),
        availabilities=missing_in("results/inputs/availability/"),
        entries=all_entries,
    script:
        "../scripts/scenarios.py"


# Trains a group of runs, each into a folder with metrics.parquet and run.json. A job named train/search-… instead tunes
# one method over ranges: it trains trials until the best one is enclosed by others, and stores the tuned values.
rule train:
    input:
        datasets=manifests_from("data"),
        scenarios=manifests_from("scenarios"),
        tuned_from_candidates=manifests_from("choice"),
        tuned_by_search=manifests_from("train"),
    output:
        manifest="results/.manifests/{job}.json",
    log:
        "results/logs/{job}.log",
    benchmark:
        "results/benchmarks/{job}.tsv"
    wildcard_constraints:
        job="train/.+",
    priority: job_priority
    conda:
        "../../envs/environment.yaml"
    threads: reserved_cores
    resources:
        # A job that fails without progress asks for more in its next attempt. On Slurm, the partition's limits cap both.
        mem_mb=lambda w, threads, attempt: training_memory(threads) * attempt,
        runtime=lambda w, attempt: jobs.RUNTIME_MINUTES * attempt,
        gpu=gpus,
    params:
        runs=missing_in("results/runs/"),
        searches=missing_in("results/choices/"),
        entries=all_entries,
        input_files=files_read_by_runs,  # in results/inputs/ and results/choices/
        borrows_cores=borrows_cores,  # see execution/orchestration/idle_cores.py
        device=untracked(SETTINGS["device"]),
        # A cluster gives each job a GPU of its own.
        jobs_per_gpu=untracked(1 if workflow.remote_exec else SETTINGS["jobs_per_gpu"]),
        backend=untracked(PROJECT.config.backend),
        checkpoint_minutes=untracked(PROJECT.config.checkpoint_minutes),
    script:
        "../scripts/train.py"


# Tunes a hyperparameter: picks one of its candidates from their validation runs. Runs that use the value wait for it.
rule choice:
    input:
        validation_runs=manifests_from("train"),
    output:
        manifest="results/.manifests/{job}.json",
    log:
        "results/logs/{job}.log",
    benchmark:
        "results/benchmarks/{job}.tsv"
    wildcard_constraints:
        job="choice/.+",
    priority: job_priority
    localrule: True
    conda:
        "../../envs/environment.yaml"
    params:
        choices=missing_in("results/choices/"),
        entries=all_entries,
    script:
        "../scripts/choice.py"


ENTRIES = one_of(path.removeprefix("results/") for path in PIPELINE.jobs.maker)


# Lets users name a cache entry as a target. The entry is declared as a log, because Snakemake never deletes logs.
rule cached:
    input:
        manifest_if_missing,
    log:
        "results/{entry}",
    wildcard_constraints:
        # The lookahead rejects results/.manifests/ at once. Without it, every manifest is compared with every entry.
        entry=rf"(?!\.)(?:{ENTRIES})",
