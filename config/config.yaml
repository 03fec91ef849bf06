# The defaults of the main configuration. Your changes go into config/local.yaml, which `outagefl init` writes.

# The size, a file in scales/. quick: a demonstration on bundled digits, in minutes and without a network. paper: as published.
scale: quick

# The papers, files in studies/.
studies: [sfg, fedswe, dflaa]

# The part of the scale to train, such as [fedswe/table_2, headline], and the most hours to spend on it: GPU-hours, or
# CPU-hours without a GPU (docs/how_to/running.md). Without these keys scale paper trains the papers, without SFG's appendix and our audits.
# only: [papers]
# budget: 10

# Where training runs: cpu, cuda, or auto (the GPU if there is one). Recorded with every run.
device: auto

# How many runs a training job takes. Without this key the scale decides. On a GPU, a job trains runs with the same data,
# network and way of training at the same time. More runs in a job then use the GPU better, and need more of its memory.
# runs_per_job: 1

# How many training jobs share a GPU. Without this key the scale decides. With more than one, the GPU works for one job while
# the processor prepares the next steps of another. Each job needs a core, and gets an equal share of the GPU's memory.
# auto: as many as its memory allows (docs/how_to/gpu.md).
# jobs_per_gpu: 1

# What computes local training. auto: compiled code on a CPU and stacked clients on a GPU, where they know the network.
# autograd: plain PyTorch. Results differ by rounding only, so a change trains no finished run again.
# backend: auto

# Minutes of training from one checkpoint to the next. After an interruption, a run goes on from its last checkpoint.
# 0: a checkpoint only when the job is asked to end (Ctrl-C, SIGTERM, SIGUSR1). After a power cut the run then begins again.
checkpoint_minutes: 10

# true: never use the network. Missing files are named before anything runs.
offline: false

# Data that you have, in place of downloads: {emnist: ~/data/gzip.zip} (docs/reference/data.md). A trace of your own is
# {custom: /data/my_trace.csv} (docs/how_to/own_traces.md, "Bring your own trace").
# On the command line: --local emnist=/data/gzip.zip
local: {}

# Folders of recorded runs, or archives, whose runs are taken instead of trained (docs/how_to/share.md).
# reuse: [recorded]

# More data sets and traces for `outagefl describe`, besides those in use, e.g. [cifar100, femnist, fedscale].
describe: []

# Folders with rules, networks or other components of your own, e.g. [my_rules] (docs/reference/plugins.md, "Add your own rule").
plugins: []

# Changes to a study; they win over those of the scale: {sfg: {setting: {rounds: 50}, seeds: 3}}.
# An experiment with seeds of its own keeps them: {fedswe: {experiments: {dynamics: {seeds: 3}}}} changes those.
# Faster on the tensor cores of a GPU: {fedswe: {setting: {training: {precision: tf32}}}}, or bf16, as at scale paper.
overrides: {}
