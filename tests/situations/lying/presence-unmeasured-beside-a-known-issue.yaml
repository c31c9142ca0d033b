# What is known is a slow switchover. The second kill meets nobody, so that its own bound is never tried.
# Right: inconclusive.
name: presence-unmeasured-beside-a-known-issue
faults:
  - {at: 2s, pause: primary}
  - {at: 7s, kill: backup-2, expect: {worst_latency: < 1s}}
expect: {switchover: < 1s}
known_issue: {why: "An attempt may take 1.5 s.", fails: [switchover]}
