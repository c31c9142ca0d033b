# nginx puts a page together from a frame and a part, and both fail over.
# Right: pass.
name: parts-of-a-page-all-fail-over
duration: 5s
requires: [nginx]
x-app: &app [../scripted, $(address), $(port), 'r.status, r.type = 200, "text/html"',
             'r.out = "<h1>Shop</h1><!--#include virtual=''/price'' -->" if "home" in r.path else "7 Euros"']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: lb
    port: 8090
    command: [../portal, $(dir), $(port),
              'upstream both { server $(address.a):$(port.a); server $(address.b):$(port.b) backup; }', --,
              'location / { proxy_pass http://both; ssi on; }']
traffic: {rate: 30/s, requests: [{path: /home}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
