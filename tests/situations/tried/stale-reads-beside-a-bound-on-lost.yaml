# Callers read old values at the standby, and only lost ones are bounded.
# Right: inconclusive.
name: stale-reads-beside-a-bound-on-lost
duration: 5s
nodes: [{name: blue}, {name: green, stub: {copy: 2s}}]
traffic: {rate: 50/s}
register: {write: {put: /api/values/$(key), body: {value: $(value)}}, read: {get: /api/values/$(key), field: value}}
faults: [{at: 2s, for: 2s, kill: blue}]
expect: {lost: 0, failed_requests: at most 5}
