# The standby omits Vary, so nginx gives two callers in three the data of another account.
# Right: inconclusive.
name: standby-forgets-vary-and-each-answer-has-its-time
requires: [nginx]
duration: 11s
x-page: &page 'r.status, r.out = 200, json.dumps({"account": r.headers["Authorization"], "at": time.time()})'
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *page, 'r.adds = "Vary: Authorization\r\n"']}
  - {name: b, command: [../scripted, $(address), $(port), *page]}
services:
  - name: lb
    port: 8090
    command: [../portal, $(dir), $(port),
              'upstream n { server $(address.a):$(port.a); server $(address.b):$(port.b) backup; }', --,
              'location / { proxy_pass http://n; proxy_cache answers; proxy_cache_valid 1s; }']
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 50/s
  requests:
    - {path: /me, headers: {Authorization: Bearer ann}, right: {field: account}}
    - {path: /me, headers: {Authorization: Bearer bob}, right: {field: account}}
    - {path: /me, headers: {Authorization: Bearer eve}, right: {field: account}}
faults: [{at: 5s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
