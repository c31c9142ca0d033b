# With a longer timeout the client stays with its slow primary, and the kill meets it.
# Right: pass.
name: who-waits-for-a-slow-primary-until-the-kill
duration: 3s
warmup: 2s
nodes: [{name: primary, stub: {latency: 450ms}}, {name: backup}]
client: {attempt_timeout: 1500ms, failback: sticky}
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
