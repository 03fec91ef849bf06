#!/bin/sh
# Tell Snakemake the state of a job. While the scheduler does not answer, the job counts as running.
case $(qstat -j "$1" 2>&1) in
  *"error reason"*) # the job would stay in the state Eqw
    qdel "$1" >&2
    echo failed
    ;;
  *"do not exist"*)
    # The accounting lags behind, and has no record of a job that was deleted while it waited. So only a recorded
    # failure counts here. Snakemake still fails a job whose outputs are missing.
    if qacct -j "$1" 2>/dev/null | grep -Eq '^(failed|exit_status) +[1-9]'; then echo failed; else echo success; fi
    ;;
  *) echo running ;;
esac
