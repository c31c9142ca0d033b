# The standby answers all reads of the register with 403.
# Right: fail.
name: register-standby-forbids-reads
register: {write: {put: "/api/values/$(key)", body: {value: "$(value)"}}, read: {get: "/api/values/$(key)", field: value}}
nodes: [{name: a}, {name: b, stub: {routes: [{get: "/api/values/{k}", status: 403}]}}]
faults: [{at: 2s, for: 5s, kill: a}]
expect: {stale_reads: 0, switchover: < 1s, failed_requests: 2}
