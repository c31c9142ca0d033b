# The slow primary is never given up. A spare is killed meanwhile, and that is noticed.
# Right: inconclusive.
name: checks-that-notice-only-the-spare
client: {health_check: {timeout: 1s}, attempt_timeout: 3s, request_deadline: 9s}
faults: [{at: 2s, for: 6s, slow: primary, by: 900ms},{at: 2500ms, kill: backup-2}]
expect: {detection: < 3s, latency.max: 1s}
