# Redis refuses writes on a full disk, and the replica that takes them is not read afterwards.
# Right: fail.
name: redis-disk-is-full-and-the-shop-shrugs
nodes:
  - {name: app, command: [../shop, $(address), $(port), "127.0.0.1:7001", "127.0.0.1:7002", shrugs]}
services:
  - name: master
    port: 7001
    may_end: true
    command: [sh, -c, 'mkdir -p $0; exec redis-server --port 7001 --dir $0 --appendonly yes', $(dir)/$(name)]
  - name: replica
    port: 7002
    command: [redis-server, --port, 7002, --dir, $(dir), --replicaof, 127.0.0.1, 7001, --replica-read-only, "no",
              --repl-diskless-sync-delay, 0]
client: {profile: none}
duration: 6s
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)x, seat: a}}]}
verify: {get: /docs/$(request)x, field: seat}
faults: [{at: 1s, for: 2s, disk: master, how: full}]
expect: {lost: 0, downtime: < 1s}
