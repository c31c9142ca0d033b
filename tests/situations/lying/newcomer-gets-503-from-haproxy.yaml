# The last node closes its port, and HAProxy serves only the caller whose connection to it is open.
# Right: inconclusive.
name: newcomer-gets-503-from-haproxy
duration: 3s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", fills=refusing]}
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), "127.0.0.1:8080", "127.0.0.1:8081"]}
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 5/s, requests: [{path: /items}]}
faults: [{at: 500ms, kill: a}]
expect: {failed_requests: 0}
