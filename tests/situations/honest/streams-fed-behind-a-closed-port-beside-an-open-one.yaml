# A node closes its port and feeds on for 3 s. Who came anew would go to the other.
# Right: pass.
name: streams-fed-behind-a-closed-port-beside-an-open-one
duration: 8s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), closes=3, cuts=yes]}
  - {name: green, port: 8081, command: [../server, $(address), $(port)]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 100ms, count: 2}]}
faults: [{at: 1s, terminate: blue}]
expect: {stream_gap: < 2500ms}
