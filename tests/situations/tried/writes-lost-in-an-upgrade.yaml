# Each node forgets its writes in the upgrade.
# Right: fail.
name: writes-lost-in-an-upgrade
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
verify: {get: /kept/$(request), field: seat}
client: {order: round-robin, health_check: {interval: 200ms}, eject_for: 200ms}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 1s, upgrade: all, each: 1500ms, to: {command: [../server, $(address), $(port), lacks=404]}}]
expect: {failed_requests: 4, lost: 0}
