# The client never gives a node up, so it can send nothing to one that it believes failed.
# Right: inconclusive.
name: known-bad-never-known
client: {health_check: none}
faults: [{at: 2s, for: 3s, slow: primary, by: 1200ms}]
expect: {known_bad: 0}
