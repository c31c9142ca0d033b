# Green is left out, and is killed twice. Only bascule's own questions come there, with the callers' agent.
# Right: inconclusive.
name: direct-idle-server-asked-with-the-agent-of-callers
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", forgets]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items, headers: {User-Agent: shop/1}}]}
faults: [{at: 500ms, for: 200ms, kill: green}, {at: 2500ms, kill: green, expect: {switchover: < 400ms}}]
expect: {failed_requests: 0}
