# The node is frozen amid an export of varying length, which is asked for again at the next node.
# Right: pass.
name: client-asks-again-for-chunks-that-a-freeze-cut-off
warmup: 0s
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", whole=chunks, "lines=30 45"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", whole=chunks, "lines=30 45"]}
client: {exec: [../../clients/half-reader, length, hash, careful]}
traffic: {rate: 1/s, slow: 8s, requests: [{path: /export}]}
faults: [{at: 2400ms, pause: blue}]
expect: {failed_requests: 0, latency.max: < 8s}
