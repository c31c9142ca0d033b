# Updates are read at once, but who creates something gets 404 for 2 s.
# Right: fail.
name: register-late-to-learn-of-new-keys
duration: 3s
nodes: [{name: alone, command: [../../register/server, $(port), $(dir), finds-late]}]
client: {health_check: none}
traffic: {rate: 40/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  keys: 1
expect: {lost: 0, stale_reads: 0}
