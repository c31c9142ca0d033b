# A replica got over a long standstill, followed for a second, and stands still for good.
# Right: inconclusive.
name: register-copy-that-stops-again-by-itself
duration: 7500ms
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), "stops=1.5-5,6-99"]}
traffic: {rate: 40/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
client: {order: round-robin}
faults: [{at: 512ms, kill: blue}]
expect: {staleness: 10s, lost: 0, failed_requests: 5}
