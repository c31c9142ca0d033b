# Since the kill one caller in twelve waits for 0.3 s, for good.
# Right: inconclusive.
name: able-but-slow-for-a-small-share-for-good
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", dozes=12]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, slow: 200ms, requests: [{path: /items}]}
faults: [{at: 500ms, kill: blue}]
expect: {slow_requests: at most 10, failed_requests: at most 2}
