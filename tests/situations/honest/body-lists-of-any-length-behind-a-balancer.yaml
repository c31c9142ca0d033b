# Answers are of all lengths, and a short one at the kill is no half.
# Right: pass.
name: body-lists-of-any-length-behind-a-balancer
duration: 3s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", 'body={"items": {some}}']}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", 'body={"items": {some}}']}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: == 0}
