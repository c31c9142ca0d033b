# All nodes die for good, too near the end for the bound on the outage to be missed.
# Right: inconclusive.
name: dark-to-the-end-within-the-outage
duration: 20s
nodes: [{name: a}, {name: b, stub: {latency: 450ms}}]
faults:
  - {at: 2s, for: 15s, kill: a, expect: {failed_requests: 0, switchover: < 1s}}
  - {at: 18s, kill: all}
expect: {outage: < 5s}
