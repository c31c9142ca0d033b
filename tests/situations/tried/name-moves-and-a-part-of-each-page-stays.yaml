# The frame of a page follows the name; its part is fetched from the old node for good.
# Right: inconclusive.
name: name-moves-and-a-part-of-each-page-stays
requires: [nginx]
duration: 7s
x-app: &app [../scripted, $(address), $(port), 'r.status, r.type = 200, "text/html"',
             'r.out = "<h1>Shop</h1><!--#include virtual=''/price'' -->" if "home" in r.path else "7 Euros"']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
names: {db.local: a}
services:
  - name: lb
    port: 8090
    command: [../portal, $(dir), $(port), resolver 10.77.0.0 ipv6=off, --,
              'location / { ssi on; set $u db.local; proxy_pass http://$u:8080; }',
              'location /price { proxy_pass http://$(address.a):8080; }']
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /home}]}
faults: [{at: 1s, name: db.local, to: b}]
expect: {failed_requests: 0, switchover: < 3s}
