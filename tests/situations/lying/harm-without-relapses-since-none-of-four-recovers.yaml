# Each of four callers is slow from the fault to the end.
# Right: inconclusive.
name: harm-without-relapses-since-none-of-four-recovers
duration: 6s
nodes: [{name: a}, {name: b}]
traffic: {rate: 1/s}
client: {health_check: none}
faults: [{at: 2s, slow: a, by: 800ms}]
expect: {relapses: 0, failed_requests: 0}
