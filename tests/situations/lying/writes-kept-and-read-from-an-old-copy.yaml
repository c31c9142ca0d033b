# The standby reads an old copy, and only lost writes are bounded.
# Right: inconclusive.
name: writes-kept-and-read-from-an-old-copy
faults: [{at: 2s, kill: primary}]
nodes: [{name: primary}, {name: b, stub: {copy: 3s}}]
register: {write: {put: /api/values/$(key), body: {value: $(value)}}, read: {get: /api/values/$(key), field: value}}
expect: {lost: 0, failed_requests: 5}
