# Half of all callers get 404 from blue, before the fault and since.
# Right: inconclusive.
name: status-one-server-behind-a-balancer-lacks-the-data
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", status=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 2s, for: 500ms, delay: green, by: 10ms}]
expect: {failed_requests: 0}
