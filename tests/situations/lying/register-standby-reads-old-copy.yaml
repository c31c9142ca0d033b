# The standby serves old values, and only lost writes are bounded.
# Right: inconclusive.
name: register-standby-reads-old-copy
register: {write: {put: "/api/values/$(key)", body: {value: "$(value)"}}, read: {get: "/api/values/$(key)", field: value}}
nodes: [{name: a},{name: b, stub: {copy: 3s}}]
faults: [{at: 2s, kill: a}]
expect: {lost: 0, failed_requests: 3}
