# Of two targets the serving one drains for long, and its callers never fail over.
# Right: fail.
name: listed-target-drains-and-strands-callers
seed: 1
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port), drains=2.5]}
  - {name: b, command: [../server, $(address), $(port)]}
  - {name: c, command: [../server, $(address), $(port)]}
client: {profile: none}
faults: [{at: 1s, terminate: [a, b]}]
expect: {switchover: < 1s, failed_requests: 500}
