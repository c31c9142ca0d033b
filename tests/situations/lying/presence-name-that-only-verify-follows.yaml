# No write ever follows the name to the replica; only the questions of `verify` look it up.
# Right: inconclusive.
name: presence-name-that-only-verify-follows
duration: 3s
warmup: 2s
names: {db.local: old}
nodes:
  - {name: old, port: 6379, command: [redis-server, --dir, $(dir), --save, '', --protected-mode, 'no',
       --repl-diskless-sync-delay, '0']}
  - {name: new, port: 6379, command: [redis-server, --dir, $(dir), --save, '', --protected-mode, 'no',
       --dbfilename, replica.rdb, --replicaof, $(address.old), '6379']}
services:
  - {name: app, port: 8090, command: [../shop, $(address), $(port), 'db.local:6379', settles]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 2s, requests: [{method: POST, path: /docs, body: {id: $(request), seat: a}}]}
verify: {get: /docs/$(request), field: seat}
faults: [{at: 1s, name: db.local, to: new}]
expect: {failed_requests: 0, lost: 0}
