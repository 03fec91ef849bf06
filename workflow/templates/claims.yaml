# The claims to test, each under an id. This file is optional. docs/reference/claims.md lists all keys.
$claim-1:
  source: a placeholder for the paper's table or section
  text: The new rule ends with a higher accuracy than the baseline.
  headline: Lead over the baseline
  role: lead                  # the summary and the report begin with this claim
  experiment: main
  statistic: {kind: gain, method: $rule, baseline: baseline}
  published: null             # the published lead, if there is one
  unit: points
