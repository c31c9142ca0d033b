# The client tells its callers of successes that reach no node. The service is none that it asks.
# Right: inconclusive.
name: client-stale-cache-beside-a-service
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services: [{name: db, port: 8090, command: [../server, "$(address)", "$(port)"]}]
client: {exec: [../../clients/echo, --bad=remembers]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, right: {has: items}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
