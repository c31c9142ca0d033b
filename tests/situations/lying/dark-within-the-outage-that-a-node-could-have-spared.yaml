# Callers fail for 4 s while other nodes are well; the bounds are on times alone.
# Right: inconclusive.
name: dark-within-the-outage-that-a-node-could-have-spared
client: {profile: none}
faults: [{at: 3s, for: 4s, kill: primary}]
expect: {latency_ok.p99: < 1s, outage: < 5s}
