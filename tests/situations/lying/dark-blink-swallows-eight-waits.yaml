# A short restart of the backup swallows a freeze in which eight callers waited.
# Right: inconclusive.
name: dark-blink-swallows-eight-waits
duration: 12s
nodes: 2
client: {health_check: none, attempt_timeout: 4s, request_deadline: 12s}
traffic: {rate: 2/s}
faults: [{at: 2s, pause: primary},{at: 6600ms, restart: backup-1}]
expect: {worst_latency: < 1s, slow_requests: 0, failed_requests: 0}
