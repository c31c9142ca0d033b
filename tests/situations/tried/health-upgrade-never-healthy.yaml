# The new version fails its health checks, and serves no caller.
# Right: inconclusive.
name: health-upgrade-never-healthy
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
client: {order: round-robin, health_check: {interval: 200ms}, eject_for: 200ms}
traffic: {requests: [{path: /items}], rate: 20/s}
faults:   # It is slow to load, or callers might be served before its checks have failed.
  - {at: 1s, upgrade: [green], each: 1500ms, to: {command: [../server, $(address), $(port), health=503, loads=1]}}
expect: {failed_requests: 0}
