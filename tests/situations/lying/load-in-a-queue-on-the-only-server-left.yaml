# The server that is left falls ever further behind.
# Right: inconclusive.
name: load-in-a-queue-on-the-only-server-left
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", tires=0.003]}
client: {health_check: {path: /health}}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5, latency.max: < 3s}
