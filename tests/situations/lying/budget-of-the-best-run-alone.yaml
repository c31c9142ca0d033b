# Only success_ratio.max bounds failures.
# Right: inconclusive.
name: budget-of-the-best-run-alone
duration: 6s
client: {retry: {attempts: 1}}
faults: [{at: 2s, kill: primary}]
expect: {success_ratio.max: 99%}
