# Redis comes back empty, and 5 s later its replica drops all that it had too: each earlier write is gone.
# Right: fail.
name: writes-that-a-replica-drops-after-its-master-came-back-empty
duration: 5s
warmup: 7s # The replica gets its first copy after 5 s.
nodes:
  - {name: app, command: [../shop, $(address), $(port), '$(address.master):$(port.master)',
       '$(address.replica):$(port.replica)', splits]}
services:
  - {name: master, port: 6379, command: [redis-server, --port, $(port), --dir, $(dir), --save, '']}
  - {name: replica, port: 6380, command: [redis-server, --port, $(port), --dir, $(dir), --save, '',
       --dbfilename, replica.rdb, --replicaof, $(address.master), $(port.master)]}
client: {profile: none}
traffic: {rate: 20/s, slow: 2s, requests: [{method: POST, path: /docs, body: {id: $(request), seat: a}}]}
verify: {get: /docs/$(request), field: seat}
faults: [{at: 1s, for: 1s, kill: master}]
expect: {lost: 0, downtime: < 3s}
