# After a reload the primary takes no new connection, but the standby does.
# Right: pass.
name: newcomers-go-on-to-the-other-node
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", locks=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {health_check: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults:
  - {at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload",
                   "http://127.0.0.1:8081/reload"],
     inside: true, settle: 3s}
expect: {downtime: < 500ms}
