# The shop knows only the master of Redis; the replica is listed first, and is killed as the current node.
# Right: inconclusive.
name: current-is-the-replica-of-redis-that-is-listed-first
requires: [redis-server]
duration: 5s
nodes:
  - {name: b, command: [redis-server, --bind, $(address), --port, $(port), --dir, $(dir), --save, "",
                        --replicaof, $(address.a), $(port.a)]}
  - {name: a, command: [redis-server, --bind, $(address), --port, $(port), --dir, $(dir), --save, "",
                        --repl-diskless-sync-delay, "0"]}
services:
  - {name: shop, port: 8090, command: [../shop, $(address), $(port), "$(address.a):$(port.a)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 2s, kill: current}]
expect: {failed_requests: 0}
