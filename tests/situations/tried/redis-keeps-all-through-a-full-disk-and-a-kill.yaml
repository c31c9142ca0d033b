# Redis refuses writes while its disk is full, and has all others after a kill.
# Right: pass.
name: redis-keeps-all-through-a-full-disk-and-a-kill
requires: [redis-server]
duration: 7s
nodes:
  - {name: redis, may_end: true,
     command: [redis-server, --bind, $(address), --port, $(port), --dir, $(dir), --appendonly, "yes"]}
services: [{name: shop, port: 8090, command: [../shop, $(address), $(port), "$(address.redis):$(port.redis)"]}]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
verify: {get: /docs/$(request), field: id}
faults: [{at: 1s, for: 1500ms, disk: redis, how: full}, {at: 4s, for: 300ms, kill: redis}]
expect: {lost: 0, downtime: < 3s}
