# A follower comes back without its data, and its own copy fails for every other key.
# Right: inconclusive.
name: register-emptied-node-that-tells-of-some-keys
duration: 2s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir)/$(name), follows]}
traffic: {rate: 40/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
  local: {get: /raw/$(key)}
faults: [{at: 200ms, restart: green, data: lost}]
expect: {lost: 0}
