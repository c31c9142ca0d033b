# The standby omits Vary, so nginx gives two callers in three the page of another language.
# Right: inconclusive.
name: standby-forgets-vary-and-callers-get-another-language
requires: [nginx]
duration: 11s
x-page: &page 'r.status, r.out = 200, json.dumps({"greeting in": r.headers["Accept-Language"]})'
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *page, 'r.adds = "Vary: Accept-Language\r\n"']}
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
    - {path: /home, headers: {Accept-Language: en}}
    - {path: /home, headers: {Accept-Language: de}}
    - {path: /home, headers: {Accept-Language: fr}}
faults: [{at: 5s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
