# Exports of varying length are reset between two chunks. One is asked for again, the others are told as successes.
# Right: inconclusive.
name: client-takes-chunks-that-a-reset-cut-off
warmup: 0s
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", whole=chunks, "lines=3 7"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", whole=chunks, "lines=3 7"]}
client: {exec: [../../clients/half-reader, length, hash]}
traffic: {rate: 5/s, slow: 3s, requests: [{path: /export}]}
faults: [{at: 1s, reset: blue, after_bytes: 100B}]
expect: {failed_requests: 0}
