# The bound on attempts holds with all that a blackhole dropped.
# Right: pass.
name: direct-attempts-within-their-bound-under-a-blackhole
duration: 3s
nodes: [{name: blue}, {name: green}]
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)", "127.0.0.1:8080", "127.0.0.1:8081", spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 500ms, blackhole: blue}]
expect: {failed_requests: 0, attempts_per_request: < 4}
