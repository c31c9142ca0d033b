# Each node is asked under a path of its own. After an error the next one gets a GET.
# Right: inconclusive.
name: writes-turned-into-reads-under-two-prefixes
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", takes=200]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", takes=200]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", prefixes, reads, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5}
