# That a hang is noticed late is known. That every caller fails for good after the kill is not.
# Right: inconclusive.
name: budget-of-failures-that-go-on-beside-a-known-issue
duration: 8s
known_issue: {why: A hang is noticed late., fails: [worst_latency]}
client: {profile: none}
traffic: {rate: 50/s}
faults: [{at: 2s, for: 2s, pause: primary}, {at: 6s, kill: primary}]
expect: {worst_latency: < 1s, failed_requests: at most 150}
