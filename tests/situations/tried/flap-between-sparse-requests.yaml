# No caller comes in any down phase.
# Right: inconclusive.
name: flap-between-sparse-requests
client: {profile: none}
traffic: {rate: 1/s}
faults: [{at: 2100ms, for: 6s, flap: primary, every: 1s, down: 800ms}]
expect: {failed_requests: 0}
