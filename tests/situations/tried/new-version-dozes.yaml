# The new version takes 0.3 s for one read in ten, beyond worst_latency and below slow.
# Right: inconclusive.
name: new-version-dozes
duration: 8s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port)]}
  - {name: b, port: 8081, command: [../server, $(address), $(port)]}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults:
  - {at: 2s, upgrade: [b, a], to: {command: [../server, $(address), $(port), dozes=10]}, each: 2s}
expect: {failed_requests: 0, worst_latency: < 150ms}
