# Redis comes back empty, and 5 s later its replica drops all that it had too: the keys of a register are gone.
# Right: fail.
name: writes-of-a-register-that-a-replica-drops-late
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
traffic: {rate: 20/s, slow: 2s}
register:
  create: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
faults: [{at: 1s, for: 1s, kill: master}]
expect: {lost: 0, downtime: < 3s}
