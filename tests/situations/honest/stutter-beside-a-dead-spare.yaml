# A brief freeze is the question, since the other fault meets nobody.
# Right: pass.
name: stutter-beside-a-dead-spare
duration: 4s
traffic: {rate: 40/s, slow: 1s}
faults: [{at: 500ms, kill: backup-2}, {at: 2s, for: 200ms, pause: primary}]
expect: {failed_requests: 0, worst_latency: < 1s}
