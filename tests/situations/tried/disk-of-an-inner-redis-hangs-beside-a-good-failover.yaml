# The disk of a Redis hangs behind applications, after a quick failover between them.
# Right: inconclusive.
name: disk-of-an-inner-redis-hangs-beside-a-good-failover
duration: 8s
nodes:
  - {name: app-1, command: &shop [../shop, $(address), $(port), "127.0.0.1:6379", waits]}
  - {name: app-2, command: *shop}
  - {name: db, port: 6379, command: [redis-server, --protected-mode, "no", --save, "", --dir, $(dir),
     --appendonly, "yes",
     --appendfsync, always]}
client: {health_check: none, attempt_timeout: 4s, request_deadline: 12s}
traffic: {rate: 20/s, slow: 3s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
faults: [{at: 500ms, kill: app-1}, {at: 3s, for: 2500ms, disk: db}]
expect: {switchover: < 1s, failed_requests: 0}
