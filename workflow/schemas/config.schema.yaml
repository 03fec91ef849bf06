# Written by `make options` from outagefl.study.formats.files.Config, for catalogs and editors.
$schema: https://json-schema.org/draft/2020-12/schema
additionalProperties: false
description: a main configuration, with scale, studies and device
properties:
  scale:
    description: the name of a file in config/scales
    pattern: ^[a-z0-9_-]+$
    type: string
  studies:
    description: a list of names of files in config/studies, or of paths of study folders
    items:
      pattern: ^[a-z0-9_-]+$|/|^\.\.?$
      type: string
    minItems: 1
    type: array
    uniqueItems: true
  device:
    description: cpu, cuda, or auto for the GPU if there is one
    enum:
    - auto
    - cpu
    - cuda
    type: string
  runs_per_job:
    description: how many runs one training job takes, 1 or more
    minimum: 1
    type: integer
  jobs_per_gpu:
    description: how many training jobs share a GPU, 1 or more, or auto for as many as its memory allows
    minimum: 1
    pattern: ^auto$
    type:
    - integer
    - string
  backend:
    default: auto
    description: auto for the fastest back end of local training, or autograd for plain PyTorch
    enum:
    - auto
    - autograd
    type: string
  checkpoint_minutes:
    default: 10
    description: minutes of training between checkpoints; with 0, a run is saved only when it is stopped
    minimum: 0
    type: number
  offline:
    default: false
    description: 'true or false: whether to forbid network access'
    type: boolean
  local:
    additionalProperties:
      description: '<source>: <path>, with a space after the colon'
      type: string
    default: {}
    description: a mapping of a source's name to the path of a file or folder
    type: object
  reuse:
    default: []
    description: a list of folders or archives whose runs are taken instead of trained
    items:
      type: string
    type: array
    uniqueItems: true
  plugins:
    default: []
    description: a list of folders with components or a study of your own
    items:
      type: string
    type: array
    uniqueItems: true
  describe:
    default: []
    description: a list of further data sets and traces for `outagefl describe` to plot
    items:
      type: string
    type: array
    uniqueItems: true
  only:
    default: []
    description: 'a list of what to train: results, claims, experiments, studies, headline, papers, appendix or audits'
    items:
      type: string
    type: array
    uniqueItems: true
  budget:
    description: the maximum hours of training, above 0
    exclusiveMinimum: 0
    type:
    - number
    - 'null'
  unavailable:
    default: []
    description: a list of sources whose runs are left out
    items:
      type: string
    type: array
    uniqueItems: true
  rehearse:
    default: false
    description: 'true or false: whether to shorten every run to a few rounds, as a test'
    type: boolean
  overrides:
    additionalProperties:
      additionalProperties: true
      type: object
    default: {}
    description: a mapping of a study's name to settings that override the study's
    type:
    - object
    - 'null'
required:
- scale
- studies
- device
title: Config
type: object
