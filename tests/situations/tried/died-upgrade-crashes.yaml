# The new version serves callers for two seconds and crashes.
# Right: inconclusive.
name: died-upgrade-crashes
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
client: {order: round-robin, health_check: {interval: 200ms}, eject_for: 200ms}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, upgrade: [blue], each: 1500ms, to: {command: [../server, $(address), $(port), ends=2, by=SEGV]}}]
expect: {failed_requests: 0}
