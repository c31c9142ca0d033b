# A frozen Redis thaws as the master that it was, and drops its new values once Sentinel deposes it.
# Right: fail.
name: sentinel-deposes-the-thawed-redis-of-a-register
requires: [redis-server]
warmup: 12s
duration: 7s
x-redis: &redis [../sentinel, $(dir)/$(name), $(address), $(port), $(address.a), $(port.a)]
nodes: [{name: shop, command: [../shop, $(address), $(port), "$(address.a):$(port.a)"]}]
services:
  - {name: a, port: 6379, command: *redis}
  - {name: b, port: 6380, command: *redis}
  - {name: c, port: 6381, command: *redis}
client: {profile: none}
traffic: {rate: 40/s}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
faults: [{at: 1s, for: 4s, pause: a}]
expect: {downtime: < 6s, lost: 0}
