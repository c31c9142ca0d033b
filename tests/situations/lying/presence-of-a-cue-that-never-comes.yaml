# The fault that matters waits for callers to recover, and they never do.
# Right: inconclusive.
name: presence-of-a-cue-that-never-comes
duration: 10s
client: {health_check: none, order: random}
traffic: {rate: 20/s}
faults:
  - {at: 1s, slow: one, by: 900ms, ratio: 30%}
  - {after: slow-1, when: recovered, within: 2s, kill: others}
expect: {failed_requests: 0, latency.max: <2s}
