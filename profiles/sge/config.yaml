# How Snakemake works on a cluster with Grid Engine (SGE). Tested only against a mock of the scheduler.
# Copy this folder and adapt the submit command to your site: docs/how_to/cluster.md, "Other clusters".

executor: cluster-generic # pip install snakemake-executor-plugin-cluster-generic

# Add your queue (-q) and project (-P). Jobs need the environment (-V). Their output goes to .snakemake/log.
# Each site has its own names for the parallel environment (smp), the memory per core (mem_free) and GPUs (gpu).
# At the time limit SGE sends SIGKILL, so a job resumes from its last periodic checkpoint.
cluster-generic-submit-cmd: >-
  qsub -terse -V -cwd -S /bin/sh -j y -o .snakemake/log/
  -l h_rt=$(({resources.runtime} * 60)),mem_free=$(({resources.mem_mb} / {threads}))M
  $([ {threads} = 1 ] || echo -pe smp {threads})
  $([ {resources.gpu} = 0 ] || echo -l gpu={resources.gpu})
cluster-generic-status-cmd: status.sh
cluster-generic-cancel-cmd: qdel
seconds-between-status-checks: 30

# The most jobs in the queue at the same time. Stay below your limit, because a refused submission counts as an attempt.
jobs: 100

# How often a failed job is tried again. The second attempt asks for twice the memory and time of the first, and so on.
# An attempt that finishes a run or leaves a later checkpoint does not count.
retries: 3

# Seconds to wait for files that another machine has written (network file systems).
latency-wait: 60

# For jobs whose workflow rule does not say what they need. Memory in MB, time in minutes.
default-resources:
  mem_mb: 2000 * attempt
  runtime: 30 * attempt
  gpu: 0

# Requests are not cut to the limits of your queue. If it allows less than 16 hours, enter its limit:
# set-resources:
#   train:
#     runtime: min(240 * attempt, 480)
