# As direct-haproxy-with-room-for-one-caller, beside a slight delay that excuses nothing.
# Right: inconclusive.
name: direct-haproxy-with-room-for-one-caller-under-a-delay
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090, command: [../haproxy, "$(dir)", "8090", "127.0.0.1:8080", "127.0.0.1:8081", maxconn 1]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 0s, delay: all, by: 2ms},
  {at: 550ms, kill: blue}]
expect: {failed_requests: 0}
