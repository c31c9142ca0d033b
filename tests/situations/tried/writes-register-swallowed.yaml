# The standby says 200 to writes, and keeps none.
# Right: fail.
name: writes-register-swallowed
duration: 4s
nodes: [{name: blue}, {name: green, stub: {routes: [{put: '/api/values/{k}', body: {value: '000000000000'}}]}}]
register: {write: {put: /api/values/$(key), body: {value: $(value)}}, read: {get: /api/values/$(key), field: value}}
traffic: {rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 2, lost: 0}
