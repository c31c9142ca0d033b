# Callers wait for three times the bound while the backup is well. Before they are slow, all nodes are killed.
# Right: inconclusive.
name: dark-time-takes-callers-who-had-waited-too-long
duration: 8s
nodes: 2
client: {attempt_timeout: 3s, health_check: none}
traffic: {rate: 50/s, slow: 2s}
faults: [{at: 2s, pause: primary}, {at: 2900ms, for: 1s, kill: all}]
expect: {worst_latency: < 300ms, unavoidable: at most 200, failed_requests: 0}
