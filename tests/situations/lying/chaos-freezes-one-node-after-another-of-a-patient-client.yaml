# A client that never gives a node up waits for 4 s at each random freeze, for most of the run.
# Right: inconclusive.
name: chaos-freezes-one-node-after-another-of-a-patient-client
duration: 1m
nodes: 2
client: {order: round-robin, attempt_timeout: 10s, request_deadline: 20s, health_check: none}
traffic: {rate: 20/s}
chaos: {every: 1s, heal: 4s, faults: {pause: 1}}
expect: {failed_requests: 0}
