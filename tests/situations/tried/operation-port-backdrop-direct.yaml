# An operation closes the port of direct for 3 s, beside 10 ms of delay.
# Right: inconclusive.
name: operation-port-backdrop-direct
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {direct: "http://127.0.0.1:8080"}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 0s, delay: a, by: 10ms},
        {at: 1s, run: [../sway, a, listen=no, --, sleep, "3", --, a], settle: 1s, inside: true}]
expect: {failed_requests: 0}
