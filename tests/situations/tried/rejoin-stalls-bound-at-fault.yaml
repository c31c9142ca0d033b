# The killed node rejoins, and callers at the other one wait for 1.5 s.
# Right: fail.
name: rejoin-stalls-bound-at-fault
duration: 8s
nodes:
  - {name: a, command: [../server, $(address), $(port), "joins=$(address.b):$(port.b)"]}
  - {name: b, command: [../server, $(address), $(port)]}
client: {failback: sticky, attempt_timeout: 3s, request_deadline: 9s}
traffic: {rate: 40/s}
faults: [{at: 1s, for: 3s, kill: a, expect: {worst_latency: < 1s, failed_requests: 0}}]
