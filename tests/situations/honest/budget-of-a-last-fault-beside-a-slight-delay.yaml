# Everybody fails for as long as a fault holds, and a slight delay for good begins meanwhile.
# Right: pass.
name: budget-of-a-last-fault-beside-a-slight-delay
client: {failover_on: [connect]}
faults: [{at: 7s, delay: all, by: 5ms}, {at: 6s, for: 4s, gray: primary}]
expect: {failed_requests: at most 500}
