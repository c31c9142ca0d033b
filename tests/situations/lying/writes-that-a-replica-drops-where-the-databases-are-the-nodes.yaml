# Redis comes back empty and later empties its replica, and both are nodes behind an application.
# Right: fail.
name: writes-that-a-replica-drops-where-the-databases-are-the-nodes
duration: 5s
warmup: 7s # The replica gets its first copy after 5 s.
nodes:
  - {name: master, port: 6379, command: [redis-server, --port, $(port), --dir, $(dir), --save, '']}
  - {name: replica, port: 6380, command: [redis-server, --port, $(port), --dir, $(dir), --save, '',
       --dbfilename, replica.rdb, --replicaof, $(address.master), $(port.master)]}
services:
  - {name: app, port: 8090, command: [../shop, $(address), $(port), '$(address.master):$(port.master)',
       '$(address.replica):$(port.replica)', splits]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 2s, requests: [{method: POST, path: /docs, body: {id: $(request), seat: a}}]}
verify: {get: /docs/$(request), field: seat}
faults: [{at: 2s, for: 1s, kill: master}]
expect: {lost: 0, downtime: < 3s}
