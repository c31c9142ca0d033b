# The standby answers each write of the register with 409.
# Right: inconclusive.
name: register-standby-conflicts
duration: 6s
nodes:
  - {name: a, port: 8080}
  - {name: b, port: 8081, stub: {routes: [{put: "/api/values/{k}", status: 409, body: {error: busy}}]}}
traffic: {rate: 50/s}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: at most 10}
