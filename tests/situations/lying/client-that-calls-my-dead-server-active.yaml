# The client has left the dead server, and its status goes on naming it as the active one.
# Right: fail.
name: client-that-calls-my-dead-server-active
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=first-is-active]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 500ms, kill: blue}]
expect: {status_stale: < 2s, failed_requests: 0}
