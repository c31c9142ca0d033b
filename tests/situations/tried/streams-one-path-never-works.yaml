# One of two streams never has an event.
# Right: fail.
name: streams-one-path-never-works
duration: 4s
nodes: [{name: blue}, {name: green}]
traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms}, {kind: sse, path: /typo}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
