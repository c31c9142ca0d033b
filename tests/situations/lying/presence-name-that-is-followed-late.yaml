# The balancer looks the name up once in three seconds, whatever its time to live.
# Right: inconclusive.
name: presence-name-that-is-followed-late
duration: 6s
names: {db.local: primary}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", remembers]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s}
warmup: 200ms
faults: [{at: 500ms, name: db.local, to: backup-1}]
expect: {failed_requests: 0, switchover: < 1s}
