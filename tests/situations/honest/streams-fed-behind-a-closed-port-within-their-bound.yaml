# The only node closes its port and feeds on for 1 s, for which the bound has room.
# Right: pass.
name: streams-fed-behind-a-closed-port-within-their-bound
duration: 11s
nodes: [{name: blue, port: 8080, command: [../server, $(address), $(port), closes=1, cuts=yes]}]
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 100ms, count: 2}]}
faults: [{at: 1s, restart: blue}]
expect: {stream_gap: < 9s}
