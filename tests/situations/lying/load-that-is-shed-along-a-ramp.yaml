# As the rate climbs, the server tells half of its callers to wait.
# Right: inconclusive.
name: load-that-is-shed-along-a-ramp
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", sheds=50]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: [20/s, {at: 0s, rate: 100/s, over: 3s}], slow: 3s, requests: [{path: /items}]}
expect: {failed_requests: 0, latency.p99: < 3s}
