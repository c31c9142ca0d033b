# A load balancer passes the prefix of the URL on, but no numbers, and all is served.
# Right: pass.
name: direct-prefix-without-numbers
duration: 3s
nodes:
  - {name: blue, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: green, command: [../server, "$(address)", "$(port)", buffers=yes]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", forgets]}
client: {direct: "http://127.0.0.1:8090/v1"}
traffic:
  rate: 30/s
  slow: 2s
  requests: [{path: "/items/1?page=2"}, {method: PUT, path: /users/2, body: {id: "$(request)", seat: a}}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
