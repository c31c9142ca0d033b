# At three requests a second each waits longer than the last.
# Right: inconclusive.
name: load-in-a-queue-of-few-callers
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", tires=0.12]}
client: {attempt_timeout: 3s}
traffic: {rate: 3/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5, latency.max: < 3s}
