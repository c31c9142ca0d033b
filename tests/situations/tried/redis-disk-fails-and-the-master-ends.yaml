# The master ends at a failed sync before its replica was filled, and acknowledged writes are gone.
# Right: fail.
name: redis-disk-fails-and-the-master-ends
nodes:
  - {name: app, command: [../shop, $(address), $(port), "127.0.0.1:7001", "127.0.0.1:7002"]}
services:
  - name: master
    port: 7001
    may_end: true
    command: [sh, -c, 'mkdir -p $0; exec redis-server --port 7001 --dir $0 --appendonly yes --appendfsync always',
              $(dir)/$(name)]
  - name: replica
    port: 7002
    command: [redis-server, --port, 7002, --dir, $(dir), --replicaof, 127.0.0.1, 7001, --replica-read-only, "no",
              --repl-diskless-sync-delay, 0]
client: {profile: none}
duration: 6s
warmup: 2s
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)x, seat: a}}]}
verify: {get: /docs/$(request)x, field: seat}
faults: [{at: 1s, disk: master, how: error}]
expect: {lost: 0, downtime: < 1s}
