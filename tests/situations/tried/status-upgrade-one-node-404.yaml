# The new version denies one of two paths.
# Right: inconclusive.
name: status-upgrade-one-node-404
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
client: {order: round-robin, health_check: {interval: 200ms}, eject_for: 200ms}
traffic: {requests: [{path: /a}, {path: /b}], rate: 20/s}
faults: [{at: 1s, upgrade: [green], each: 1500ms, to: {command: [../server, $(address), $(port), denies=/b]}}]
expect: {failed_requests: 0}
