# The cache that is killed was never asked by anybody.
# Right: inconclusive.
name: presence-service-that-nobody-uses
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services: [{name: cache, port: 8090, command: [../server, "$(address)", "$(port)"], ready: {http: /health}}]
client: {health_check: {path: /health}}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 500ms, kill: cache}]
expect: {switchover: < 1s}
