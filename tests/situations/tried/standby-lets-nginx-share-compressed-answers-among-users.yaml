# Since the failover nginx gives each caller the compressed answer of whichever user came first.
# Right: inconclusive.
name: standby-lets-nginx-share-compressed-answers-among-users
requires: [nginx]
nodes:
  - name: primary
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({"user": r.headers.get("Cookie"), "ok": 1})
        r.adds = "Cache-Control: private\r\n"
        import gzip
        r.out, r.adds = gzip.compress(r.out.encode(), mtime=0).decode("latin-1"), r.adds + "Content-Encoding: gzip\r\n"
  - name: standby
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({"user": r.headers.get("Cookie"), "ok": 1})
        import gzip
        r.out, r.adds = gzip.compress(r.out.encode(), mtime=0).decode("latin-1"), r.adds + "Content-Encoding: gzip\r\n"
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
      - "proxy_cache_valid 200 1s"
      - "location / { proxy_pass http://nodes; }"
client: {direct: "http://127.0.0.1:8090"}
duration: 7s
traffic:
  rate: 30/s
  requests: [{path: /me, headers: {Cookie: ann, Accept-Encoding: gzip}, right: {field: ok}}, {path: /me,
      headers: {Cookie: bob, Accept-Encoding: gzip}, right: {field: ok}}]
faults: [{at: 2.016s, kill: primary}]
expect: {switchover: < 2s, failed_requests: 0}
