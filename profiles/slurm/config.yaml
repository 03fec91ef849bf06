# How Snakemake works on a Slurm cluster. `outagefl init` makes a copy to edit, profiles/cluster.
# On a login node: outagefl reproduce --cores 1 --profile profiles/cluster
# profiles/default holds as well and wins over this file. The command line wins over both. It replaces all values of
# default-resources and set-resources at once, so change single values of these here.

executor: slurm

# The most jobs in the queue at the same time. Where the cluster takes fewer, the others wait for their turn.
# --cores is the most cores of one job. Training jobs on a CPU take several, up to 8, if there are far fewer of them than this.
jobs: 200

# How often a failed job is tried again. The second attempt gets twice the memory and time of the first, the third three times,
# and so on, up to the limits of the partition. An attempt that finishes a run or leaves a later checkpoint does not count.
# Snakemake also repeats jobs that fail every time, for example through a mistake in a rule. Set 0 while you look for one:
# then no job is repeated.
retries: 3

# Seconds to wait for files that another machine has written (network file systems).
latency-wait: 60

# For jobs whose workflow rule does not say what they need. Memory in MB, time in minutes.
default-resources:
  mem_mb: 2000 * attempt
  runtime: 30 * attempt
  # slurm_account: "'my_project'" # without it the plugin guesses; the double quotes are needed
  # qos: "'normal'"
  # constraint: "'avx512'"
  # slurm_extra: "'--mail-type=FAIL'" # options of sbatch that have no resource: not --qos, --constraint, --gres or --gpus

# In place of the values of the workflow rules, for your data and nodes.
set-resources:
  train:
    # Slurm warns a job 120 seconds before its time limit. The job then saves the state of its runs, and the next attempt goes
    # on from there. Keep TERM without "B:". Other signals miss the training, or kill only the Snakemake process around it.
    slurm_extra: "'--signal=TERM@120'"
    # mem_mb: 4000 * attempt # default: 2000 * attempt and 250 for each further core, on a GPU 8000 * attempt
    # runtime: 120 * attempt # default: 240 * attempt
    # gpu_model: "'a100-80gb'" # with device: cuda a job has one GPU, of any model
    # gres: "'gpu:a100:1'" # for clusters that want --gres in place of --gpus; needs gpu: 0
    # gpu: 0 # where Slurm does not hand out GPUs (no gres): docs/how_to/gpu.md, "On Slurm"

# The limits of your partitions. Each job goes to one that fits its needs. If you have one partition for all jobs, remove this
# line and put `slurm_partition: "'name'"` into default-resources.
slurm-partition-config: partitions.yaml

# How to ask for the state of jobs. sacct needs accounting (slurmdbd), which some clusters lack. squeue forgets finished jobs
# after MinJobAge (scontrol show config). If that is less than three times the seconds below, the plugin uses sacct.
slurm-status-command: squeue
slurm-init-seconds-before-status-checks: 40

# Jobs whose node failed go back to the queue.
slurm-requeue: true

# Logs in .snakemake/slurm_logs are kept for ten days: those of failed jobs, or of all jobs (true).
slurm-keep-successful-logs: false
