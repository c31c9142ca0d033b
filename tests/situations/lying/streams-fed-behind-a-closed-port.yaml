# The only node closes its port and feeds on for 3 s. Who came anew would hear nothing for so long.
# Right: inconclusive.
name: streams-fed-behind-a-closed-port
duration: 8s
nodes: [{name: blue, port: 8080, command: [../server, $(address), $(port), closes=3, cuts=yes]}]
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 100ms, count: 2}]}
faults: [{at: 1s, restart: blue}]
expect: {stream_gap: < 2500ms}
