# The node ends at once at SIGTERM, amid an export of varying length, and the part is told as a success.
# Right: inconclusive.
name: client-takes-chunks-that-a-shutdown-cut-off
warmup: 0s
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", whole=chunks, cuts=yes, "lines=30 45"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", whole=chunks, cuts=yes, "lines=30 45"]}
client: {exec: [../../clients/half-reader, length, hash, heedless]}
traffic: {rate: 1/s, slow: 3s, requests: [{path: /export}]}
faults: [{at: 2400ms, terminate: blue}]
expect: {failed_requests: 0}
