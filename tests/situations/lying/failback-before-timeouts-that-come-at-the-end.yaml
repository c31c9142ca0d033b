# A client that spreads load gives a node up only after its fault, when the run is nearly over.
# Right: inconclusive.
name: failback-before-timeouts-that-come-at-the-end
duration: 4s
client: {order: round-robin, health_check: none}
faults: [{at: 2s, for: 1400ms, hang: primary}]
expect: {failback: < 1s, failed_requests: 0}
