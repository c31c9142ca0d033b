# A stale standby is read through a thousand keys at a low rate.
# Right: fail.
name: register-of-many-keys-at-a-stale-standby
nodes: [{name: a}, {name: b, stub: {copy: 5s}}]
register: {write: {put: /api/values/$(key), body: {value: $(value)}}, read: {get: /api/values/$(key), field: value}, keys: 1000}
faults: [{at: 2s, for: 3s, kill: a}]
traffic: {rate: 10/s}
expect: {staleness: < 1s, failed_requests: 3}
