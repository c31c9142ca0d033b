# Since the failover nginx answers one search with the result of another.
# Right: inconclusive.
name: standby-lets-nginx-share-answers-among-posted-searches
requires: [nginx]
nodes:
  - name: primary
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({"for": r.body, "ok": 1})
        r.adds = "Cache-Control: private\r\n"
  - name: standby
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({"for": r.body, "ok": 1})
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
      - "proxy_cache_methods POST"
      - "proxy_cache_valid 200 1s"
      - "location / { proxy_pass http://nodes; }"
client: {direct: "http://127.0.0.1:8090"}
duration: 6s
traffic:
  rate: 30/s
  requests: [{method: POST, idempotent: true, path: /find, body: {q: a}, right: {field: ok}}, {method: POST,
      idempotent: true, path: /find, body: {q: b}, right: {field: ok}}]
faults: [{at: 2.016s, kill: primary}]
expect: {failed_requests: 0}
