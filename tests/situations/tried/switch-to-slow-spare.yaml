# The operator moves callers to a spare that has become slow.
# Right: fail.
name: switch-to-slow-spare
seed: 1
duration: 7s
client: {profile: apiservice}
faults: [{at: 1s, for: 3s, slow: backup-1, by: 2s}, {at: 2s, switch_to: backup-1}]
expect: {worst_latency: < 1s, failed_requests: 0}
