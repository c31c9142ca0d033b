# A node and the balancer are upgraded in one list, and no caller comes to the node's new version.
# Right: inconclusive.
name: upgrade-with-service-new-node-unused
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../server, "$(address)", "$(port)"]}
client: {failback: sticky}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: [a, lb], each: 1500ms,
     to: {command: [../server, "$(address)", "$(port)", buffers=yes]}}
expect: {failed_requests: 0}
