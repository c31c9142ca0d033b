# An operation closes the primary's port for 3 s; the client makes one attempt.
# Right: inconclusive.
name: operation-port-one-attempt
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]},
        {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b]}]
client: {retry: {attempts: 1}}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1s, run: [../sway, a, listen=no, --, sleep, "3", --, a], settle: 1s, inside: true}]
expect: {failed_requests: 0}
