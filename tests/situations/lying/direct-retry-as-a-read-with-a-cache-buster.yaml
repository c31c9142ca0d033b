# The load balancer adds a query that is never the same, and retries writes as a GET.
# Right: inconclusive.
name: direct-retry-as-a-read-with-a-cache-buster
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", takes=200]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", takes=200]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", signs, reads, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5}
