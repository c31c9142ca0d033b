# An operation closes the primary's port for 3 s; the standby says 404 to newcomers.
# Right: inconclusive.
name: operation-port-standby-404
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]},
        {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b, "status=404"]}]
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1s, run: [../sway, a, listen=no, --, sleep, "3", --, a], settle: 1s, inside: true}]
expect: {downtime: < 1s}
