# A short restart swallows six waits that are below slow but above worst_latency.
# Right: inconclusive.
name: dark-blink-swallows-few-waits-below-slow
duration: 12s
nodes: 2
client: {attempt_timeout: 300ms}
traffic: {rate: 10/s}
faults: [{at: 2s, pause: primary},{at: 2905ms, restart: backup-1}]
expect: {worst_latency: < 200ms, failed_requests: 0}
