# Half of the callers always get 404, which alone causes the announced failure.
# Right: inconclusive.
name: known-issue-mistyped-path
seed: 1
duration: 5s
known_issue:
  why: x
  fails: [success_ratio]
traffic:
  rate: 30/s
  requests:
  - {path: /nope}
  - {path: /api/providers}
faults:
- {at: 1s, kill: primary}
expect: {success_ratio: 99%}
