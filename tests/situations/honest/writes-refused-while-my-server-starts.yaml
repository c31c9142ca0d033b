# A server that is started again refuses bookings until it listens, also behind the relay.
# Right: pass.
name: writes-refused-while-my-server-starts
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)",
       "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 1s, requests: [{method: POST, path: /items, body: {id: "$(request)"}}]}
faults:
  - {at: 1025ms, for: 1s, kill: blue}
  - {at: 3500ms, for: 1s, delay: green, by: 10ms}
expect: {failed_requests: at most 3}
