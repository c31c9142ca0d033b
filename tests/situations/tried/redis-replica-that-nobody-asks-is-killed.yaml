# The replica of Redis is killed, which only its master talks to.
# Right: inconclusive.
name: redis-replica-that-nobody-asks-is-killed
requires: [redis-server]
duration: 6s
nodes:
  - {name: a, command: [redis-server, --bind, $(address), --port, $(port), --dir, $(dir), --save, "",
                        --repl-diskless-sync-delay, "0"]}
  - {name: b, command: [redis-server, --bind, $(address), --port, $(port), --dir, $(dir), --save, "",
                        --replicaof, $(address.a), $(port.a)]}
services:
  - {name: shop, port: 8090, command: [../shop, $(address), $(port), "$(address.a):$(port.a)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 2s, kill: b}]
expect: {failed_requests: 0, switchover: < 1s}
