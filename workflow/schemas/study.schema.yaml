$schema: https://json-schema.org/draft/2020-12/schema
title: A study, config/studies/<study>.yaml, and what a scale or an override lays over it
type: object
additionalProperties: false
required: [title, engine, setting, methods, seeds, analysis, experiments]
properties:
  title: {type: string}
  engine: {type: string}
  own_settings:
    type: boolean
    description: "true or false: whether the source gives no settings, so that the study's are our own"
  setting:
    type: object
    additionalProperties: false
    properties:
      # The fields of runs are added here; outagefl.study.spec declares them.
      task: {type: string, description: a name under presets.task}
      protocol: {type: string, description: a name under presets.protocol}
  named:
    type: object
    additionalProperties: false
    properties:
      dataset: {additionalProperties: {$ref: "#/$defs/Dataset"}}
      partition: {additionalProperties: {$ref: "#/$defs/Partition"}}
      topology: {additionalProperties: {$ref: "#/$defs/Topology"}}
      links: {additionalProperties: {$ref: "#/$defs/Links"}}
      speeds: {additionalProperties: {$ref: "#/$defs/Speeds"}}
      channel: {additionalProperties: {$ref: "#/$defs/Channel"}}
      availability: {additionalProperties: {$ref: "#/$defs/Availability"}}
      trace: {additionalProperties: {$ref: "#/$defs/Trace"}}
      probability: {additionalProperties: {$ref: "#/$defs/Probabilities"}}
      base: {additionalProperties: {$ref: "#/$defs/Base"}}
      communities: {additionalProperties: {$ref: "#/$defs/Communities"}}
      model: {additionalProperties: {$ref: "#/$defs/Model"}}
  presets:
    type: object
    description: fields of the setting that each stand for a set of others
    additionalProperties:
      type: object
      additionalProperties:
        type: object
        description: "a mapping of keys, dotted where they are within others (training.clip_norm), to values"
  methods:
    type: object
    additionalProperties:
      type: object
      additionalProperties: false
      required: [rule]
      properties:
        rule: {$ref: "#/$defs/component"}
        availability: {$ref: "#/$defs/Availability"}
        training: {$ref: "#/$defs/Training"}
        server_learning_rate: {$ref: "#/$defs/ServerRun/properties/server_learning_rate"}
  seeds: {$ref: "#/$defs/seeds"}
  looks:
    type: array
    uniqueItems: true
    items: {type: integer, minimum: 1}
    description: a list of numbers of seeds with which headline claims are tested that are still open
  analysis:
    $ref: "#/$defs/analysis"
    required: [baseline, equivalence_margin]
    if: {required: [last_rounds]}
    else: {required: [tail], description: tail or last_rounds}
  theory:
    type: object
    propertyNames:
      pattern: "^[a-z][a-z0-9_]{0,59}(?<!_values)$"
      description: up to 60 lower-case letters, digits and underscores, not ending in _values
    additionalProperties:
      type: object
      required: [kind]
      properties:
        kind: {type: string}
      description: a mapping with a kind and its options
  experiments:
    type: object
    minProperties: 1
    propertyNames:
      pattern: "^[a-z][a-z0-9_]{0,59}$"
      description: up to 60 lower-case letters, digits and underscores
    additionalProperties:
      type: object
      description: an experiment that the study has, or a new one with a title and methods
      additionalProperties: false
      required: [title, methods]
      properties:
        title: {type: string}
        skip: {type: boolean, description: whether it is declared and checked but not run}
        factors:
          type: object
          additionalProperties:
            type: array
            minItems: 1
            uniqueItems: true
            description: a list of the values this factor takes
          description: a mapping of dotted keys of the setting to lists of values
        methods:
          type: array
          minItems: 1
          uniqueItems: true
          items: {type: string}
        method_settings:
          type: object
          additionalProperties: {type: object}
          description: "what some methods have otherwise in this experiment, laid over their settings"
        seeds: {$ref: "#/$defs/seeds"}
        setting: {$ref: "#/properties/setting"}
        analysis: {$ref: "#/$defs/analysis"}
$defs:
  analysis:
    type: object
    additionalProperties: false
    dependentSchemas:
      last_rounds:
        properties:
          tail: {not: {}, description: "tail or last_rounds, not both"}
    properties:
      score:
        type: string
        description: what the accuracy of a run is, in words
      baseline:
        type: [string, array]
        minItems: 1
        uniqueItems: true
        items: {type: string}
        description: the method every other one is compared with, or a list of such methods
      tail:
        type: number
        exclusiveMinimum: 0
        description: "the last rounds that a score, the mean accuracy over all clients, is averaged over: a share of all up to 1, above 1 so many"
      last_rounds:
        type: integer
        minimum: 1
        description: "a whole number, 1 or more: how many of the last rounds a score is averaged over, in place of tail"
      equivalence_margin:
        type: number
        exclusiveMinimum: 0
        description: the largest difference that counts as none, in percentage points, above 0
      figures: {$ref: "#/$defs/names"}
      tables: {$ref: "#/$defs/names"}
      metrics:
        type: array
        minItems: 1
        uniqueItems: true
        items: {enum: [train, test, loss, AUC]}
        description: "columns of the accuracy table: accuracy on training and test images, loss, area under the curve"
      aided: {$ref: "#/$defs/names"}
      published:
        type: [string, "null"]
        description: the path of a table of published values
      curves:
        type: [string, "null"]
        description: the path of a table of published curves
      control:
        type: string
        description: the method that is the baseline without what it adds to plain averaging
      level:
        type: string
        description: a factor whose levels are numbers
      levels:
        type: array
        minItems: 2
        maxItems: 2
        uniqueItems: true
        items: {type: string}
        description: a list of two factors whose levels are numbers
      target: {$ref: "#/$defs/percentage"}
      chance: {$ref: "#/$defs/percentage"}
      targets:
        type: object
        description: "data set → every (rounds between looks) and accuracy (a list of targets in %)"
        additionalProperties:
          type: object
          additionalProperties: false
          required: [every, accuracy]
          properties:
            every: {$ref: "#/$defs/count"}
            accuracy:
              type: array
              minItems: 1
              items: {$ref: "#/$defs/percentage"}
  names:
    type: array
    uniqueItems: true
    items: {type: string}
    description: a list of names
  percentage:
    type: number
    minimum: 0
    maximum: 100
    description: a number from 0 to 100
  count:
    type: integer
    minimum: 1
    description: a whole number, 1 or more
  component:
    type: [string, object]
    properties:
      kind: {type: string}
    description: a name, or a mapping with a kind and its options
  seeds:
    type: [integer, array]
    minimum: 1
    minItems: 1
    uniqueItems: true
    items: {type: integer, minimum: 0}
    description: "a number of seeds (5, 6, …) or a list of them"
