# Two faults make every caller wait 1 s, for 3 s each; nothing bounds waiting.
# Right: inconclusive.
name: two-faults-slow
duration: 12s
client: {profile: none}
traffic: {rate: 10/s}
faults: [{at: 500ms, for: 3s, slow: primary, by: 1s}, {at: 7s, for: 3s, slow: primary, by: 1s}]
expect: {failed_requests: 0}
