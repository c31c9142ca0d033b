# The standby loses 59 writes, and a cache that ignores the query shows one write for all.
# Right: inconclusive.
name: verify-through-a-cache-that-ignores-the-query
requires: [nginx]
nodes:
  - name: primary
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if r.path.startswith("/find?id="): r.path, r.key = "/kept/", r.path[9:]
  - name: standby
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if r.path.startswith("/find?id="): r.path, r.key = "/kept/", r.path[9:]
        if r.writes and r.n < 60: r.status, r.out = 201, '{"taken": true}'
services:
  - name: gateway
    port: 8090
    command:
      - ../portal
      - $(dir)
      - $(port)
      - "upstream nodes { server $(address.primary):$(port.primary); server $(address.standby):$(port.standby) backup;
          }"
      - "--"
      - "proxy_cache answers"
      - "proxy_cache_valid 200 10s"
      - "proxy_cache_key $uri"
      - "location / { proxy_pass http://nodes; }"
client: {direct: "http://127.0.0.1:8090"}
verify: {get: '/find?id=$(request)', field: seat}
duration: 6s
traffic:
  rate: 30/s
  requests: [{method: POST, path: /orders, body: {id: $(request), seat: a}}]
faults: [{at: 2.016s, kill: primary}]
expect: {lost: 0, failed_requests: 0}
