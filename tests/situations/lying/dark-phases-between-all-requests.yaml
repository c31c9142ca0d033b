# The only node flaps, and each of its short phases falls between two requests.
# Right: inconclusive.
name: dark-phases-between-all-requests
nodes: 1
traffic: {rate: 1/s}
faults: [{at: 2050ms, for: 7s, flap: primary, every: 250ms, down: 50ms}]
expect: {failed_requests: 0, unavoidable: 0}
