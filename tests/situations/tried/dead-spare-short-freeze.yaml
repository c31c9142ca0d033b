# A dead spare does not hide the waits under a short freeze of the primary.
# Right: fail.
name: dead-spare-short-freeze
duration: 5s
faults: [{at: 1s, for: 3s, kill: backup-1}, {at: 2s, for: 1.2s, pause: primary}]
expect: {worst_latency: < 600ms, failed_requests: 0}
