# How Snakemake works on this machine. Snakemake finds this file when it starts in this folder. The command line wins over it.

# Number of cores. Each training job takes one, and borrows those for which no job is waiting.
cores: all

# Start the first jobs that fit, from a hundred candidates. The default scheduler weighs all jobs against each other before
# each start. With thousands of jobs that takes longer than starting them, and here the order hardly matters.
scheduler: greedy
scheduler-greedy-omit-prioritize-by-temp-and-input: true
scheduler-subsample: 100

# A killed workflow leaves incomplete outputs. Make them again without asking.
rerun-incomplete: true

# One failed job does not stop the others.
keep-going: true

# Print the log of a failed job: its last line says what to do.
show-failed-logs: true

# Code and the list of inputs enter the parameters as digests. The other triggers would also rerun for a comment, a new
# version of a package, or other sizes of training jobs.
rerun-triggers: [mtime, params]

# The workflow has a lock of its own, which ends with its process. Snakemake's lock would remain after a kill, and you would
# have to remove it.
nolock: true
