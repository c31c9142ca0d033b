# Some sticky clients stay on a standby that closes its port, while the primary is open.
# Right: pass.
name: instances-standby-shuts
duration: 5s
nodes:
  - {name: a, port: 8081, command: [../server, $(address), $(port)]}
  - {name: b, port: 8082, command: [../server, $(address), $(port), fills=refusing]}
traffic: {rate: 40/s, requests: [{path: /items}]}
client: {instances: 10, failback: sticky}
faults: [{at: 1010ms, for: 80ms, reset: a}]
expect: {failed_requests: 0}
