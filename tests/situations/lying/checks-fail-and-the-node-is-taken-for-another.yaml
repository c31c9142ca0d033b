# The client is late to leave the unhealthy primary. Since a spare is killed, it counts as another node.
# Right: inconclusive.
name: checks-fail-and-the-node-is-taken-for-another
duration: 12s
faults: [{at: 2s, for: 8s, unhealthy: primary}, {at: 2300ms, for: 1s, kill: backup-2}]
client: {health_check: {interval: 2s}}
expect: {first_success: < 1s, failed_requests: 0}
