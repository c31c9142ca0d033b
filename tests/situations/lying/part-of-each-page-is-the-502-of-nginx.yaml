# nginx puts a page together; one part knows one node, so its 502 stands in each page once that is dead.
# Right: inconclusive.
name: part-of-each-page-is-the-502-of-nginx
requires: [nginx]
duration: 5s
x-app: &app [../scripted, $(address), $(port), 'r.status, r.type = 200, "text/html"',
             'r.out = "<h1>Shop</h1><!--#include virtual=''/price'' -->" if "home" in r.path else str(time.time())']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: nginx
    port: 8090
    command: [../portal, $(dir), $(port),
              'upstream a { server $(address.a):$(port.a); }', 'upstream b { server $(address.b):$(port.b); }',
              'upstream both { server $(address.a):$(port.a); server $(address.b):$(port.b) backup; }',
              --, 'location / { proxy_pass http://both; ssi on; }', 'location /price { proxy_pass http://a; }']
traffic: {rate: 30/s, requests: [{path: /home}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
