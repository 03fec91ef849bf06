# Training, in three steps:
# 1. scenarios: all that the methods of one seed share: who has which images, who knows whom, what links lose, who is online;
# 2. train: a job trains those of its runs that do not exist yet (which share one: `runs_by_job` in execution/jobs.py);
# 3. choice: an option that is not given as a number is chosen from validation runs, before any run that has it is trained.
# In: results/inputs/{dataset,trace}/. Out: results/inputs/, results/runs/, results/choices/.


rule scenarios:
    input:
        needs,
    output:
        temp(touch("results/.jobs/{job}.done")),
    log:
        "results/logs/{job}.log",
    benchmark:
        "results/benchmarks/{job}.tsv"
    wildcard_constraints:
        job="scenarios/.+",
    conda:
        "../../envs/environment.yaml"
    resources:
        mem_mb=lambda w, attempt: 2000 * attempt,
        runtime=lambda w, attempt: 60 * attempt,
    script:
        "../scripts/steps.py"


# A job that was stopped for its memory or time asks for more when it is tried again.
rule train:
    input:
        needs,
    output:
        temp(touch("results/.jobs/{job}.done")),
    log:
        "results/logs/{job}.log",
    benchmark:
        "results/benchmarks/{job}.tsv"
    wildcard_constraints:
        job="train/.+",
    priority: 1  # the short jobs of theory checks and figures fill the gaps
    conda:
        "../../envs/environment.yaml"
    threads: 1
    resources:
        mem_mb=lambda w, attempt: (8000 if SETTINGS["device"] == "cuda" else 2000) * attempt,
        runtime=lambda w, attempt: 240 * attempt,
        gpu=lambda w: int(SETTINGS["device"] == "cuda" or "gpu" in workflow.global_resources),
    params:
        device=SETTINGS["device"],
        jobs_per_gpu=1 if workflow.remote_exec else SETTINGS["jobs_per_gpu"],  # a cluster gives each job its own
        checkpoint_minutes=SETTINGS.get("checkpoint_minutes", 10),
    script:
        "../scripts/train.py"


rule choice:
    input:
        needs,
    output:
        temp(touch("results/.jobs/{job}.done")),
    log:
        "results/logs/{job}.log",
    wildcard_constraints:
        job="choice/.+",
    localrule: True
    conda:
        "../../envs/environment.yaml"
    script:
        "../scripts/steps.py"
