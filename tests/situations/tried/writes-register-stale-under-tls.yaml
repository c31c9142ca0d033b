# The TLS standby gives readers old values.
# Right: fail.
name: writes-register-stale-under-tls
duration: 4s
nodes: [{name: blue, stub: {tls: true}}, {name: green, stub: {tls: true, copy: 1s}}]
register: {write: {put: /api/values/$(key), body: {value: $(value)}}, read: {get: /api/values/$(key), field: value}}
traffic: {rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 2, stale_reads: 0}
