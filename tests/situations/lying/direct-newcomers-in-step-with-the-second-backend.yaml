# A reload breaks one path on the second of two backends, whose every turn newcomers might take.
# Right: fail.
name: direct-newcomers-in-step-with-the-second-backend
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), forgets=/orders]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), forgets=/orders]}
services:
  - {name: lb, port: 8090,
     command: [../haproxy, $(dir), $(port), "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 2/s, requests: [{path: /items}, {path: /orders, weight: 4}]}
faults: [{at: 2s, run: [curl, -s, "http://127.0.0.1:8081/reload"], settle: 5s, within: 6s, inside: true}]
expect: {failed_requests: 0}
