# How Snakemake works on a cluster with LSF. Tested only against a mock of the scheduler.
# Copy this folder and adapt the submit command to your site: docs/how_to/cluster.md, "Other clusters".

executor: cluster-generic # pip install snakemake-executor-plugin-cluster-generic

# Add your queue (-q) and project (-P). The output of jobs goes to .snakemake/log.
# LSF sends SIGTERM two minutes before the time limit (-wa, -wt), on which a job saves its runs.
# The shell function reduces the reply "Job <123> is submitted ..." to the number. Some sites count memory per core.
cluster-generic-submit-cmd: >-
  submit() {{ reply=$(bsub -o .snakemake/log/%J.log
  -W {resources.runtime} -wa TERM -wt 2
  -n {threads} -R 'span[hosts=1] rusage[mem={resources.mem_mb}MB]'
  $([ {resources.gpu} = 0 ] || echo -gpu num={resources.gpu})
  "$1") && echo "$reply" | sed -n 's/^Job <\([0-9]*\)>.*/\1/p'; }}; submit
cluster-generic-status-cmd: status.sh
cluster-generic-cancel-cmd: bkill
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
