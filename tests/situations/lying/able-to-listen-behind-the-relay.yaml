# A server that is started again says 503 while it loads, and the relay before it must not hide that.
# Right: fail.
name: able-to-listen-behind-the-relay
duration: 5s
nodes:
  - {name: blue, port: 8080, ready: {http: /items}, command: [../server, "$(address)", "$(port)", loads=1]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)",
       "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1025ms, restart: blue}
  - {at: 3500ms, for: 1s, delay: green, by: 10ms}
expect: {failed_requests: at most 3}
