# A short reset leaves a few of ten sticky clients on a slow standby for good.
# Right: inconclusive.
name: instances-some-stay-slow
duration: 5s
nodes:
  - {name: a, port: 8081, command: [../server, $(address), $(port)]}
  - {name: b, port: 8082, command: [../server, $(address), $(port), cold=0.8]}
traffic: {rate: 40/s, requests: [{path: /items}]}
client: {instances: 10, failback: sticky}
faults: [{at: 1010ms, for: 50ms, reset: a}]
expect: {downtime: < 2s}
