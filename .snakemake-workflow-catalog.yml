# How the Snakemake workflow catalog shows this workflow (https://snakemake.github.io/snakemake-workflow-catalog).
usage:
  mandatory-flags:
    desc: >-
      No flags, but the workflow's Python package has to be installed in the environment that Snakemake runs in, with pip,
      from the repository and in the version that is deployed.
    flags: ""
  software-stack-deployment: # pip brings all there is to install
    conda: true
    apptainer: false
    apptainer+conda: false
  report: true # the workflow also writes a report of its own, results/<scale>/report.html
