# One route of nginx drops the callers' headers and has a node of its own; the other gives an excuse for good.
# Right: inconclusive.
name: excuses-beside-a-route-without-numbers-to-another-node
requires: [nginx]
duration: 5s
x-app: &app [../scripted, $(address), $(port), 'r.status, r.out = 200, json.dumps({"price": time.time()})']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: nginx
    port: 8090
    command: [../portal, $(dir), $(port),
              'upstream a { server $(address.a):$(port.a); }', 'upstream b { server $(address.b):$(port.b); }',
              'upstream both { server $(address.a):$(port.a); server $(address.b):$(port.b) backup; }',
              --, default_type application/json,
              'location /news { proxy_pass http://b; proxy_pass_request_headers off; }',
              'location / { proxy_pass http://a; error_page 502 = @sorry; }',
              'location @sorry { return 200 ''{"price": "try again later"}''; }']
traffic: {rate: 30/s, requests: [{path: /items}, {path: /news}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
