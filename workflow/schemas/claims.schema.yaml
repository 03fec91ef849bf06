$schema: https://json-schema.org/draft/2020-12/schema
title: The registry of published claims, config/claims.yaml
description: study → id → claim; names are checked against the studies (outagefl.study.claims)
type: object
$defs:
  names:
    type: [string, array]
    items: {type: string}
    minItems: 1
    description: a name or a list of names
  levels:
    type: [string, number, array]
    items: {type: [string, number]}
    minItems: 1
    description: a level or a list of levels
additionalProperties:
  type: object
  propertyNames:
    pattern: "^[A-Z][A-Za-z0-9-]*$"
    description: an id such as S3 or S3-wins
  additionalProperties:
    type: object
    additionalProperties: false
    required: [source, text, published, unit]
    dependentRequired: {role: [headline]}
    properties:
      source: {type: string, minLength: 1, description: where it is published}
      text: {type: string, minLength: 1, description: what is claimed}
      quote: {type: string, minLength: 1, description: "the paper's own words, … for what is left out; none where it is a table or a figure that the source names"}
      headline: {type: string, minLength: 1, maxLength: 56, description: "what is measured, in words for a newcomer"}
      role: {enum: [lead, reason], description: the question about the paper that the claim answers}
      misprint: {type: string, minLength: 1, description: where the same paper has it right; such a slip is listed and not counted}
      published:
        type: [number, "null"]
        description: the published value in the unit, or null where there is none
      least: {type: boolean, description: whether the published value is the least of several}
      unit: {type: string}
      note: {type: string}
      finding:
        type: object
        additionalProperties: false
        required: [check, statement]
        properties:
          check: {type: string, description: a theory check of the study}
          statement: {type: string, minLength: 1, description: how the statements begin that must hold}
      experiment: {type: string, description: an experiment of the study}
      statistic:
        type: object
        required: [kind]
        properties:
          kind: {type: string}
          method: {$ref: "#/$defs/names"}
          baseline: {type: string}
          order: {type: array, minItems: 2, items: {$ref: "#/$defs/names"}, description: "two or more methods or groups of methods, the largest first"}
          factor: {type: string}
          base: {type: [string, number], description: a level of the factor}
          level: {$ref: "#/$defs/levels"}
          at: {type: [string, number], description: a level of the factor}
          falling: {type: boolean}
      measure:
        type: object
        required: [kind]
        properties:
          kind: {type: string}
          metric: {type: string, enum: [accuracy, train_accuracy, loss, consensus_error, consensus_distance]}
          target: {type: number, exclusiveMinimum: 0, maximum: 100, description: "an accuracy in %"}
          client: {type: integer, minimum: 0}
          apart: {type: integer, minimum: 1, description: "a number of evaluations, 1 or more"}
      says: {enum: [effect, at least, at most, about, wins]}
      ratio: {type: boolean, description: "whether values are compared as ratios, not as differences"}
      within:
        type: number
        minimum: 0
        description: how far off may count as none, in the unit; of ratios a factor from 1
      size_within:
        type: number
        exclusiveMinimum: 0
        exclusiveMaximum: 1
        description: the share of the published effect by which ours may be off, above 0 and below 1
      any: {type: boolean, description: whether the claim says it of at least one contrast only}
      each: {type: array, minItems: 1, items: {type: string}, description: factors; the claim is about each of their levels}
      where:
        type: object
        additionalProperties: {$ref: "#/$defs/levels"}
        description: "factors and the levels of them that the claim is about"
      scale: {type: string, description: the only scale that has the setting the published value belongs to}
    if: {required: [finding]}
    then:
      properties:
        experiment: &of_experiments {not: {}, description: "no such key beside 'finding': a claim rests on a finding or on an experiment"}
        statistic: *of_experiments
        measure: *of_experiments
        says: *of_experiments
        ratio: *of_experiments
        any: *of_experiments
        each: *of_experiments
        where: *of_experiments
        scale: *of_experiments
        least: *of_experiments
        size_within: *of_experiments
    else:
      required: [experiment, statistic]
      properties: {misprint: {not: {}, description: "no such key without 'finding': a computation shows a misprint"}}
      allOf:
        - if: {required: [says], properties: {says: {enum: [at least, at most, about, wins]}}}
          then: {properties: {published: {type: number}}}
        - if: {required: [says], properties: {says: {const: wins}}}
          then: {properties: {ratio: &of_effects {not: {}, description: no such key in a claim that counts pairs}, any: *of_effects, each: *of_effects, within: *of_effects, published: {minimum: 50, maximum: 100}}}
        - if: {required: [ratio], properties: {ratio: {const: true}}}
          then: {properties: {within: {minimum: 1}}}
        - if: {required: [size_within]}
          then: {properties: {says: {enum: [effect, wins]}, published: {type: number, description: the size that size_within is a share of}}}
