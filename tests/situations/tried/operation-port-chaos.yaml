# An operation closes the port for 3 s, beside chaos.
# Right: inconclusive.
name: operation-port-chaos
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]},
        {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b]}]
client: {direct: "http://127.0.0.1:8080"}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1s, run: [../sway, a, listen=no, --, sleep, "3", --, a], settle: 1s, inside: true},
        {at: 5500ms, flap: b, every: 1s, down: 300ms, for: 1s}]
expect: {downtime: < 1s}
