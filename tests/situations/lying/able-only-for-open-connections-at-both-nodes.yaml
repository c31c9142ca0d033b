# After a reload neither node takes a new connection. The open one is served on.
# Right: inconclusive.
name: able-only-for-open-connections-at-both-nodes
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", locks=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", locks=yes]}
client: {health_check: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults:
  - {at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload",
                   "http://127.0.0.1:8081/reload"],
     inside: true, settle: 3s}
expect: {downtime: < 500ms}
