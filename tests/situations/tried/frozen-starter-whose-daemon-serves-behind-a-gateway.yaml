# Only the start script is frozen, and its daemon serves the gateway on, so no failover is tried.
# Right: inconclusive.
name: frozen-starter-whose-daemon-serves-behind-a-gateway
duration: 5s
nodes:
  - {name: a, command: [sh, -c, '(setsid ../server "$0" "$1" &); exec sleep 60', $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - {name: gate, port: 8090, command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", stays]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /}]}
faults: [{at: 1s, for: 3s, pause: a}]
expect: {switchover: < 1s, failed_requests: 0}
