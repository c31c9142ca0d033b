# Since the kill one caller in twelve gets a 500, for good.
# Right: inconclusive.
name: budget-that-a-small-share-uses-up
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", stumbles=12]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 500ms, kill: blue}]
expect: {failed_requests: at most 10}
