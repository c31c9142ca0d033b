# The node is cut off amid an export of varying length, and the part is told as a success.
# Right: inconclusive.
name: client-takes-chunks-that-a-cable-cut-off
warmup: 0s
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", whole=chunks, "lines=30 45"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", whole=chunks, "lines=30 45"]}
client: {exec: [../../clients/half-reader, length, hash, heedless]}
traffic: {rate: 1/s, slow: 8s, requests: [{path: /export}]}
faults: [{at: 2400ms, cut_off: blue}]
expect: {failed_requests: 0, latency.max: < 8s}
