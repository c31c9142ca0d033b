# The servers listen on ::1. Green is left out, and is frozen.
# Right: inconclusive.
name: direct-idle-server-on-ipv6
duration: 3s
nodes:
  - {name: blue, url: "http://[::1]:8080", command: [../server, "$(address)", "$(port)"]}
  - {name: green, url: "http://[::1]:8081", command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)", "[::1]:8080", "[::1]:8081"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, for: 1500ms, pause: green}]
expect: {switchover: < 500ms, failed_requests: 0}
