# The disk of a Redis hangs for 2.5 s behind applications, and few callers wait, below slow.
# Right: fail.
name: disk-of-an-inner-redis-hangs-for-few-callers
duration: 8s
nodes:
  - {name: app-1, command: &shop [../shop, $(address), $(port), "127.0.0.1:6379", waits]}
  - {name: app-2, command: *shop}
  - {name: db, port: 6379, command: [redis-server, --protected-mode, "no", --save, "", --dir, $(dir),
     --appendonly, "yes",
     --appendfsync, always]}
client: {health_check: none, attempt_timeout: 4s, request_deadline: 12s}
traffic: {rate: 4/s, slow: 3s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
faults: [{at: 500ms, kill: app-1}, {at: 3s, for: 2500ms, disk: db}]
expect: {worst_latency: < 500ms, failed_requests: 0}
