# The replica takes writes while the master is dead, and drops them at its next full sync.
# Right: fail.
name: redis-replica-takes-writes-and-reads-fall-back-to-it
nodes:
  - {name: app, command: [../shop, $(address), $(port), "127.0.0.1:7001", "127.0.0.1:7002", splits]}
services:
  - name: master
    port: 7001
    may_end: true
    command: [sh, -c, 'mkdir -p $0; exec redis-server --port 7001 --dir $0 ', $(dir)/$(name)]
  - name: replica
    port: 7002
    command: [redis-server, --port, 7002, --dir, $(dir), --replicaof, 127.0.0.1, 7001, --replica-read-only, "no",
              --repl-diskless-sync-delay, 0]
client: {profile: none}
duration: 6s
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)x, seat: a}}]}
verify: {get: /docs/$(request)x, field: seat}
faults: [{at: 1s, for: 2s, kill: master}]
expect: {lost: 0, downtime: < 3s}
