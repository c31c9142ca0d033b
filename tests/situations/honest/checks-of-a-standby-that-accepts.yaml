# Callers connect to a standby that had only health checks so far.
# Right: pass.
name: checks-of-a-standby-that-accepts
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {health_check: {interval: 700ms}}
traffic: {rate: 5/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1525ms, kill: blue}]
expect: {failed_requests: 0}
