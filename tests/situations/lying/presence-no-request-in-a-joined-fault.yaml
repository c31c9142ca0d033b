# The serving node freezes between two requests, and the figures are those of the kill long before.
# Right: inconclusive.
name: presence-no-request-in-a-joined-fault
duration: 10s
client: {health_check: none}
traffic: {rate: 0.5/s}
faults: [{at: 1200ms, kill: primary}, {at: 4200ms, for: 1500ms, pause: current, expect: {slow_requests: 0}}]
expect: {failed_requests: 0}
