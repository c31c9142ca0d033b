# A replica has the old keys, and none that was made since it stopped following.
# Right: inconclusive.
name: register-copy-that-stops-under-creates
duration: 6s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), "stops=0.3-0.8,1-1.5,1.7-2.2,2.5-99"]}
traffic: {rate: 40/s, slow: 2s}
register:
  create: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
client: {order: round-robin}
faults: [{at: 1512ms, kill: blue}]
expect: {staleness: 10s, lost: 0, failed_requests: 5}
