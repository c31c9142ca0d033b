# Callers fail while all nodes are dead, and nothing bounds that.
# Right: inconclusive.
name: all-dead-unbounded
duration: 8s
client: {retry: {backoff: 100ms, attempts: 100}}
faults: [{at: 1s, for: 1s, kill: primary},{at: 4s, for: 2s, kill: all}]
expect: {worst_latency: 1s, failed_requests: 0}
