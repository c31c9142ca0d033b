# Each caller of the new version waits longer than the one before.
# Right: inconclusive.
name: able-upgrade-ever-slower
duration: 6s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
client: {order: round-robin, health_check: {interval: 200ms}, eject_for: 200ms}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, upgrade: all, each: 1500ms, to: {command: [../server, $(address), $(port), tires=0.005]}}]
expect: {failed_requests: 0}
