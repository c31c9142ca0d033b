# Half of the connections are delayed, and the load balancer tells their callers 200 and an excuse.
# Right: fail.
name: direct-excuse-for-those-who-are-delayed
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", regrets, stays]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 2s, delay: blue, by: 520ms, jitter: 100ms, of: 50%}]
expect: {failed_requests: 0}
