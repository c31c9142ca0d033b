# No other node serves in place of the slow one, which follows a restart of all too soon.
# Right: inconclusive.
name: dark-just-before-a-fault-without-a-first-success
duration: 14s
nodes: 2
client: {health_check: none}
faults:
  - {at: 1s, for: 2500ms, kill: primary}
  - {at: 7503ms, restart: all}
  - {at: 8s, for: 4s, slow: primary, by: 1200ms}
expect: {first_success: < 1s, unavoidable: at most 20, latency.max: < 2s}
