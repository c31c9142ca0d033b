# The standby misses all updates but those of the last second. These hide that in the busy keys.
# Right: fail.
name: register-updates-that-later-ones-cover
warmup: 0s
duration: 5s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), catches-up-on-keys]}
client: {health_check: none}
traffic: {rate: 50/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  keys: 1
  settle: 0s
expect: {lost: 0, stale_reads: 0}
