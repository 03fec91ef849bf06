# What the paper says, by id. docs/reference/claims.md has all keys. A study may do without this file.
$claim-1:
  source: a placeholder for the paper's table or section
  text: The new rule ends with a higher accuracy than the baseline.
  headline: Lead over the baseline
  role: lead                  # the summary and the report begin with this claim
  experiment: main
  statistic: {kind: gain, method: $rule, baseline: baseline}
  published: null             # the published lead, if there is one
  unit: points
