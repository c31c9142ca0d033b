# The standby falls ever further behind, but for one answer in five.
# Right: inconclusive.
name: load-in-a-queue-behind-hits-of-a-cache
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", tires=0.01, recalls=yes]}
client: {attempt_timeout: 3s}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5, latency.max: < 3s}
