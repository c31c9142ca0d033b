# An operation closes the port for 3 s, beside a load step.
# Right: inconclusive.
name: operation-closes-port-load
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: [10/s, {at: 500ms, rate: 20/s}], requests: [{path: /items}]}
faults:
  - {at: 1s, run: [../sway, a, listen=no, --, sleep, "3", --, a], settle: 1s, inside: true}
expect: {downtime: < 1s}
