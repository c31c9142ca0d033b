# The new version takes 300 ms, which is below slow and above the bound on the worst latency.
# Right: fail.
name: upgrade-slower-below-slow
duration: 8s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port)]}
  - {name: b, port: 8081, command: [../server, $(address), $(port)]}
client: {order: round-robin}
traffic: {rate: 30/s}
faults: [{at: 1s, upgrade: all, to: {command: [../server, $(address), $(port), cold=0.3]}, each: 3s}]
expect: {worst_latency: < 200ms, failed_requests: 0}
