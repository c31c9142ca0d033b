# The operator switches to a gray node.
# Right: fail.
name: client-switched-to-a-gray-node
faults: [{at: 1s, switch_to: backup-2}, {at: 3s, gray: backup-1}, {at: 6s, switch_to: backup-1}]
expect: {failed_requests: 0, switch_time: < 1s}
