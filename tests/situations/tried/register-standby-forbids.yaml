# The standby answers each read of the register with 403.
# Right: fail.
name: register-standby-forbids
duration: 6s
nodes:
  - {name: a, port: 8080}
  - {name: b, port: 8081, stub: {routes: [{get: "/api/values/{k}", status: 403, body: {error: denied}}]}}
traffic: {rate: 50/s}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: at most 10}
