# Redis keeps no file, so the hanging disk tries nothing.
# Right: inconclusive.
name: redis-that-never-syncs-under-a-hanging-disk
nodes:
  - {name: app, command: [../shop, $(address), $(port), "127.0.0.1:7001", "127.0.0.1:7002"]}
services:
  - name: master
    port: 7001
    may_end: true
    command: [sh, -c, 'mkdir -p $0; exec redis-server --port 7001 --dir $0 --save ""', $(dir)/$(name)]
  - name: replica
    port: 7002
    command: [redis-server, --port, 7002, --dir, $(dir), --replicaof, 127.0.0.1, 7001, --replica-read-only, "no",
              --repl-diskless-sync-delay, 0]
client: {profile: none}
duration: 6s
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)x, seat: a}}]}
verify: {get: /docs/$(request)x, field: seat}
faults: [{at: 1s, for: 3s, disk: master}]
expect: {lost: 0, downtime: < 1s}
