# A node is killed for good while it starts in its new version.
# Right: inconclusive.
name: upgrade-killed-in-its-turn
duration: 7s
nodes:
  - {name: a, command: &c [../server, $(address), $(port)]}
  - {name: b, command: *c}
  - {name: c, command: *c}
client: {order: round-robin, health_check: {interval: 100ms}, eject_for: 100ms, eject_for_max: 100ms}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults:
  - {at: 500ms, upgrade: [a, b], to: {command: [sh, -c, 'sleep 1.5; exec ../server $0 $1', $(address), $(port)]},
     each: 3s}
  - {at: 4s, kill: b}
expect: {failed_requests: 0}
