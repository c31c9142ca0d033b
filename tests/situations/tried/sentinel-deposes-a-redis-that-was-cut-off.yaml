# The shop writes on to a Redis that is cut off; Sentinel makes that a replica 10 s later, which drops them.
# Right: fail.
name: sentinel-deposes-a-redis-that-was-cut-off
requires: [redis-server]
warmup: 12s
duration: 7s
x-redis: &redis [../sentinel, $(dir)/$(name), $(address), $(port), $(address.a), $(port.a)]
nodes: [{name: a, command: *redis}, {name: b, command: *redis}, {name: c, command: *redis}]
services: [{name: shop, port: 8090, command: [../shop, $(address), $(port), "$(address.a):$(port.a)"]}]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), seat: a}}]}
verify: {get: /docs/$(request), field: seat}
faults: [{at: 1s, for: 5s, partition: a}]
expect: {success_ratio: ">= 90%", lost: 0}
