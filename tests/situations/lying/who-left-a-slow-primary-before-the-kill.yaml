# The client gives its primary up in the warm-up, so the kill tries no failover.
# Right: inconclusive.
name: who-left-a-slow-primary-before-the-kill
duration: 3s
warmup: 2s
nodes: [{name: primary, stub: {latency: 450ms}}, {name: backup}]
client: {attempt_timeout: 300ms, failback: sticky}
traffic: {rate: 20/s, slow: 2s}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
