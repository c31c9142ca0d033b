# nginx has no failover and answers by itself, while a shadow gets a copy of each request.
# Right: inconclusive.
name: excuse-beside-a-mirror
requires: [nginx]
duration: 6s
x-app: &app [../scripted, $(address), $(port), 'r.status, r.out = 200, json.dumps({"price": time.time()})']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
services:
  - name: lb
    port: 8090
    command: [../portal, $(dir), $(port), --, default_type application/json,
              'location / { proxy_pass http://$(address.a):$(port.a); error_page 502 = @sorry; mirror /m; }',
              'location @sorry { return 200 ''{"price": "try again later"}''; }',
              'location = /m { internal; proxy_pass http://$(address.b):$(port.b)$request_uri; }']
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
