# Everybody is slow since a late failover, and a flap follows that.
# Right: inconclusive.
name: budget-of-a-percentile-behind-a-late-flap
duration: 40s
nodes: [{name: a}, {name: b, stub: {latency: 1s}}]
client: {health_check: {timeout: 2s}}
faults:
  - {at: 37s, kill: a}
  - {at: 38487ms, for: 1400ms, flap: current, every: 500ms, down: 20ms, how: pause}
expect: {failed_requests: 0, latency.p90: < 100ms}
