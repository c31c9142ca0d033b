# Harm of 2 s after a drain misses the bound at the fault, whatever the one at the top allows.
# Right: fail.
name: drain-harm-bound-at-fault
seed: 1
duration: 8s
nodes:
  - {name: a, command: [../server, $(address), $(port), closes=2]}
  - {name: b, command: [../server, $(address), $(port), "follows=$(address.a):$(port.a)"]}
client: {order: round-robin}
traffic: {rate: 50/s}
faults:
  - {at: 1s, terminate: a, expect: {switchover: < 1s}}
expect: {switchover: < 4s, failed_requests: 500}
