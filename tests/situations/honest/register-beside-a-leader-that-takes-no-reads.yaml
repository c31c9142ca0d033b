# The first node serves callers and has all writes. The leader only coordinates, and says 405.
# Right: pass.
name: register-beside-a-leader-that-takes-no-reads
duration: 3s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), resigns]}
  - {name: green, command: [../../register/server, $(port), $(dir), coordinates]}
client: {health_check: none}
traffic: {rate: 20/s, slow: 3s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
leader: {get: /role, field: role, is: leader}
faults: [{at: 1s, for: 1s, delay: blue, by: 200ms}]
expect: {lost: 0, stale_reads: 0, failed_requests: 0}
