# The stages of .ci/run, side by side. The weekly run replaces the locked Snakemake by the newest one.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 4 * * 1"

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  stage:
    name: ${{ matrix.stages }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: python:3.11-bookworm # the tests install Debian's packages, and start Slurm as root
      options: --init --privileged --shm-size 2g
    env:
      PIP_NO_CACHE_DIR: "1" # a second copy of PyTorch would fill the disk
    strategy:
      fail-fast: false
      matrix:
        stages: [site, lint, programs reproduce dry-run latex, programs test, programs test-slow]
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # some tests run earlier releases
      - name: Let root use the checkout
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install the newest Snakemake
        if: github.event_name == 'schedule' && matrix.stages != 'site'
        run: |
          make setup
          .venv/bin/python -m pip install --upgrade snakemake snakemake-executor-plugin-slurm snakemake-executor-plugin-slurm-jobstep
      - run: .ci/run ${{ matrix.stages }}
