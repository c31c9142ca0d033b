# The operator moves the client to another server that keeps no log, and it goes.
# Right: pass.
name: client-that-switches-between-my-servers
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 500ms, switch_to: green}]
expect: {failed_requests: 0}
