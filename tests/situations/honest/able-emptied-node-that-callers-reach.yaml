# A node is back without its data, and serves callers as before.
# Right: pass.
name: able-emptied-node-that-callers-reach
duration: 8s
nodes:
  - {name: blue, port: 8080, command: [sh, -c, 'mkdir -p "$0"; echo data >"$0/file"; exec ../server "$@"',
     "$(dir)/$(name)", "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}, {at: 1s, restart: blue, data: lost}]
expect: {failed_requests: at most 5}
