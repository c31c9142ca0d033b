# The client had left the node before it was killed.
# Right: inconclusive.
name: presence-killed-node-was-ejected
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), health=503]}
  - {name: green, command: [../server, $(address), $(port)]}
client: {order: round-robin, health_check: {interval: 200ms}, eject_for: 200ms}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
