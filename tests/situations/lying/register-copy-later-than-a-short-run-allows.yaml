# The copy is 2.5 s behind, and the run is hardly longer.
# Right: fail.
name: register-copy-later-than-a-short-run-allows
duration: 5s
nodes: [{name: blue}, {name: green, stub: {copy: 2500ms}}]
traffic: {rate: 50/s}
warmup: 0s
register: {write: {put: /api/values/$(key), body: {value: $(value)}}, read: {get: /api/values/$(key), field: value}}
faults: [{at: 500ms, for: 1500ms, kill: blue}]
expect: {staleness: at most 2s, failed_requests: at most 5, lost: 0}
