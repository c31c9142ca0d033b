# The standby answers its health checks over an old connection, and no caller can connect to it.
# Right: fail.
name: checks-over-the-last-connection-of-a-standby
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", deafens=yes]}
client: {health_check: {interval: 700ms}}
traffic: {rate: 5/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1525ms, kill: blue}]
expect: {failed_requests: 0}
