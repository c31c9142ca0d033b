# An operation closes the primary's port for 3 s while the standby is frozen.
# Right: inconclusive.
name: operation-port-standby-frozen
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]},
        {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b]}]
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 500ms, pause: b},
        {at: 1s, run: [../sway, a, listen=no, --, sleep, "3", --, a], settle: 1s, inside: true}]
expect: {failed_requests: 0}
