# The standby answers all writes of the register with 403.
# Right: inconclusive.
name: register-standby-forbids-writes
register: {write: {put: "/api/values/$(key)", body: {value: "$(value)"}}, read: {get: "/api/values/$(key)", field: value}}
nodes: [{name: a}, {name: b, stub: {routes: [{put: "/api/values/{k}", status: 403}]}}]
faults: [{at: 2s, for: 5s, kill: a}]
expect: {lost: 0, stale_reads: 0, switchover: < 1s, failed_requests: 2}
