# A Redis comes back as the master that it was, and takes writes until Sentinel tells it of its successor.
# Right: fail.
name: sentinel-deposes-a-redis-that-came-back
requires: [redis-server]
warmup: 12s
duration: 7s
x-redis: &redis [../sentinel, $(dir)/$(name), $(address), $(port), $(address.a), $(port.a)]
nodes: [{name: a, command: *redis}, {name: b, command: *redis}, {name: c, command: *redis}]
services: [{name: shop, port: 8090, command: [../shop, $(address), $(port), "$(address.a):$(port.a)"]}]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), seat: a}}]}
verify: {get: /docs/$(request), field: seat}
faults: [{at: 1s, for: 5s, kill: a}]
expect: {downtime: < 6s, lost: 0}
