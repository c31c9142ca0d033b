# One operation closes the port, and a second opens it 4 s later.
# Right: inconclusive.
name: two-operations-close-port
duration: 7s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults:
  - {at: 1s, run: [../sway, a, listen=no], settle: 1s, inside: true}
  - {at: 5s, run: [../sway, a], settle: 1s, inside: true}
expect: {downtime: < 1s}
