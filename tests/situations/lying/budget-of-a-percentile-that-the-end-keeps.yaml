# Everybody is slow since the failover, which came in the last tenth of the run.
# Right: inconclusive.
name: budget-of-a-percentile-that-the-end-keeps
duration: 40s
nodes: [{name: a}, {name: b, stub: {latency: 1s}}]
client: {health_check: {timeout: 2s}}
faults: [{at: 37s, kill: a}]
expect: {failed_requests: 0, latency.p90: < 100ms}
