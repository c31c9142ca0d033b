# An operation closes the port of the second of two named nodes for 3 s.
# Right: inconclusive.
name: operation-port-named
duration: 6s
nodes: [{name: b, command: [../moody, $(address), $(port), conf=$(dir)/b]},
        {name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items, node: b}, {path: /items, node: a}]}
faults: [{at: 1s, run: [../sway, a, listen=no, --, sleep, "3", --, a], settle: 1s, inside: true}]
expect: {downtime: < 1s}
