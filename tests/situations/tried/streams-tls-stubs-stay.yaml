# Streams over TLS stay at the frozen node.
# Right: inconclusive.
name: streams-tls-stubs-stay
duration: 4s
nodes: [{name: blue, stub: {tls: true}}, {name: green, stub: {tls: true}}]
client: {profile: apiservice, attempt_timeout: 200ms, blame: asked}
traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms}], rate: 20/s}
faults: [{at: 1s, pause: blue}]
expect: {failed_requests: 0}
