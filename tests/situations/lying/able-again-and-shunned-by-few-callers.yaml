# The client stays away, and has so few callers that its trials might look like traffic.
# Right: fail.
name: able-again-and-shunned-by-few-callers
duration: 10s
client: {failback: sticky}
traffic: {rate: 5/s}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {failback: < 3s, failed_requests: 0}
