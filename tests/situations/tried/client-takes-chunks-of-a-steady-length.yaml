# The node is frozen amid an export whose length is always the same, and the part is told as a success.
# Right: fail.
name: client-takes-chunks-of-a-steady-length
warmup: 0s
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", whole=chunks, lines=20]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", whole=chunks, lines=20]}
client: {exec: [../../clients/half-reader, length, hash, heedless]}
traffic: {rate: 2/s, slow: 8s, requests: [{path: /export}]}
faults: [{at: 6800ms, pause: blue}]
expect: {failed_requests: 0, latency.max: < 8s}
