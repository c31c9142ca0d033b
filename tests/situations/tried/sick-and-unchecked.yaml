# Round-robin keeps a floor on a share although nobody checks the sick node.
# Right: inconclusive.
name: sick-and-unchecked
duration: 5s
client: {order: round-robin, health_check: none}
faults: [{at: 1s, for: 3s, unhealthy: primary}]
expect: {share.backup-1: at least 30%, failed_requests: 0}
