#!/bin/sh
# Tell Snakemake the state of a job. While the scheduler does not answer, the job counts as running.
reply=$(qstat -x -f "$1" 2>&1)
case $reply in
  *"job_state = F"*"Exit_status = 0"*) echo success ;;
  *"job_state = F"* | *"Unknown Job Id"*) echo failed ;;
  *"maintain job history"*)
    echo "$reply; $0 needs it (job_history_enable) to learn how a job has ended" >&2
    exit 1
    ;;
  *) echo running ;;
esac
