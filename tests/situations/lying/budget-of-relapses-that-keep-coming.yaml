# Since the failover one caller in 25 waits, for good.
# Right: inconclusive.
name: budget-of-relapses-that-keep-coming
duration: 8s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", dozes=25]}
traffic: {rate: 20/s, slow: 200ms, requests: [{path: /items}]}
faults: [{at: 500ms, kill: blue}]
expect: {failed_requests: 0, relapses: at most 20, latency.max: < 2s}
