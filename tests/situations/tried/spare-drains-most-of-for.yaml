# A spare may drain for most of its time away.
# Right: pass.
name: spare-drains-most-of-for
seed: 1
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), drains=1.5]}
traffic: {rate: 50/s}
faults:
  - {at: 1s, for: 2s, terminate: b}
expect: {failed_requests: 0}
