# All callers fail, and only the switchover is known to be missed.
# Right: inconclusive.
name: status-failures-behind-a-known-switchover
known_issue: {why: x, fails: [switchover]}
client: {profile: none}
faults: [{at: 1s, kill: primary}]
expect: {switchover: < 2s}
