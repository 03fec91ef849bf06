#!/bin/sh
# Tell Snakemake the state of a job. While the scheduler does not answer, the job counts as running.
case $(bjobs -noheader -o stat "$1" 2>&1) in
  DONE*) echo success ;;
  EXIT* | ZOMBI* | *"is not found"*) echo failed ;;
  *) echo running ;;
esac
