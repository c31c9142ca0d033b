# The known issue names switchover, and nothing bounds the requests that fail.
# Right: inconclusive.
name: known-switchover-beside-unbounded-failures
duration: 8s
client: {profile: none}
known_issue: {why: It never fails over., fails: [switchover]}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {switchover: < 1s}
