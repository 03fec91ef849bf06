# How Snakemake works on a cluster with PBS Professional or OpenPBS. Tested only against a mock of the scheduler.
# Copy this folder and adapt the submit command to your site: docs/how_to/cluster.md, "Other clusters".

executor: cluster-generic # pip install snakemake-executor-plugin-cluster-generic

# Add your queue (-q) and account (-A). Jobs need the environment (-V). Their output goes to .snakemake/log.
# At the time limit PBS sends SIGTERM, on which a job saves its runs, and soon afterwards SIGKILL.
cluster-generic-submit-cmd: >-
  qsub -V -j oe -o .snakemake/log/
  -l walltime=$(({resources.runtime} * 60))
  -l select=1:ncpus={threads}:mem={resources.mem_mb}mb$([ {resources.gpu} = 0 ] || echo :ngpus={resources.gpu})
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
