# No caller needs the replica that is killed; only the questions of `verify` are passed on to it.
# Right: inconclusive.
name: presence-replica-that-only-verify-asks
duration: 4s
warmup: 1s
nodes:
  - {name: master, port: 6379, command: [redis-server, --port, $(port), --dir, $(dir), --save, '']}
  - {name: replica, port: 6380, command: [redis-server, --port, $(port), --dir, $(dir), --save, '',
       --dbfilename, replica.rdb, --replicaof, $(address.master), $(port.master)]}
services:
  - {name: app, port: 8090, command: [../shop, $(address), $(port), '$(address.master):$(port.master)',
       '$(address.replica):$(port.replica)', splits]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), seat: a}}]}
verify: {get: /docs/$(request), field: seat}
faults: [{at: 1s, for: 2500ms, kill: replica}]
expect: {lost: 0, switchover: < 1s, failed_requests: 0}
