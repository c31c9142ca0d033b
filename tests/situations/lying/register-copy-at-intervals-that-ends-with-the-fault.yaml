# A replica copied every three seconds, and has not since the fault.
# Right: inconclusive.
name: register-copy-at-intervals-that-ends-with-the-fault
duration: 5500ms
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), "stops=1-4,4-99"]}
traffic: {rate: 40/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
client: {order: round-robin}
faults: [{at: 3812ms, kill: blue}]
expect: {staleness: 10s, lost: 0, failed_requests: 5}
