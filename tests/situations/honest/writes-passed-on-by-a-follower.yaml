# Followers pass writes on to the leader, without the numbers of their requests.
# Right: pass.
name: writes-passed-on-by-a-follower
duration: 3s
nodes:
  - {name: first, port: 8080,
     command: [../balancer, "$(address)", "$(port)", "$(address.head):$(port.head)", forgets]}
  - {name: second, port: 8081,
     command: [../balancer, "$(address)", "$(port)", "$(address.head):$(port.head)", forgets]}
  - {name: head, port: 8082, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.first):$(port.first)", "$(address.second):$(port.second)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 1s, kill: first}]
expect: {switchover: < 1s, failed_requests: at most 10}
