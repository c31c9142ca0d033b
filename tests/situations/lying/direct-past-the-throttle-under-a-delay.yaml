# As direct-past-the-throttle, beside a slight delay that excuses nothing.
# Right: inconclusive.
name: direct-past-the-throttle-under-a-delay
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", discovers]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 0s, delay: all, by: 2ms},
  {at: 525ms, for: 2s, throttle: blue, rate: 20B/s}]
expect: {failed_requests: 0}
