# The standby answers all reads of the register with 404.
# Right: fail.
name: register-standby-finds-no-key
register: {write: {put: "/api/values/$(key)", body: {value: "$(value)"}}, read: {get: "/api/values/$(key)", field: value}}
nodes: [{name: a}, {name: b, stub: {routes: [{get: "/api/values/{k}", status: 404}]}}]
faults: [{at: 2s, for: 5s, kill: a}]
expect: {lost: 0, switchover: < 1s, failed_requests: 2}
