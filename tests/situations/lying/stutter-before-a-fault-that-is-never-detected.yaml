# The client never notices the slow node, and a freeze of 20 ms comes just before it.
# Right: inconclusive.
name: stutter-before-a-fault-that-is-never-detected
duration: 14s
nodes: 2
client: {health_check: none}
faults:
  - {at: 1s, for: 2500ms, kill: primary}
  - {at: 8s, for: 4s, slow: primary, by: 1200ms}
  - {at: 7513ms, for: 20ms, pause: all}
expect: {detection.max: < 1s, failed_requests: 0, latency.max: < 2s}
