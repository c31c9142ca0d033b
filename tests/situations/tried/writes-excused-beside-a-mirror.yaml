# nginx has no failover and thanks for orders by itself, while only a shadow gets them.
# Right: inconclusive.
name: writes-excused-beside-a-mirror
requires: [nginx]
duration: 6s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
services:
  - name: lb
    port: 8090
    command: [../portal, $(dir), $(port), --, default_type application/json,
              'location / { proxy_pass http://$(address.a):$(port.a); error_page 502 = @sorry; mirror /m; }',
              'location @sorry { return 201 ''{"taken": true}''; }',
              'location = /m { internal; proxy_pass http://$(address.b):$(port.b)$request_uri; }']
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: PUT, path: /docs/1, body: x}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
