# One operation closes the port for 3 s while kept connections are served.
# Right: inconclusive.
name: operation-closes-port
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults:
  - {at: 1s, run: [../sway, a, listen=no, --, sleep, "3", --, a], settle: 1s, inside: true}
expect: {downtime: < 1s}
