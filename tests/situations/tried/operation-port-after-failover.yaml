# After a kill, an operation closes the port of the one that is left for 3 s.
# Right: inconclusive.
name: operation-port-after-failover
duration: 7s
nodes: [{name: b, command: [../moody, $(address), $(port), conf=$(dir)/b]},
        {name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 500ms, kill: b},
        {at: 2s, run: [../sway, a, listen=no, --, sleep, "3", --, a], settle: 1s, inside: true}]
expect: {failed_requests: 0}
