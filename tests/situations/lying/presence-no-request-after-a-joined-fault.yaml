# The last request has ended when the serving node freezes, and the figures are those of the kill long before.
# Right: inconclusive.
name: presence-no-request-after-a-joined-fault
duration: 10s
client: {health_check: none}
traffic: {rate: 0.5/s}
faults: [{at: 1200ms, kill: primary}, {at: 8200ms, pause: current, expect: {worst_latency: < 200ms}}]
expect: {failed_requests: 0}
