# nginx ends answers properly that a kill has cut, while a shadow gets a copy of each request a moment later.
# Right: inconclusive.
name: half-answers-of-a-killed-node-beside-a-shadow
requires: [nginx]
duration: 4s
x-app: &app [../server, $(address), $(port), whole=no, type=text/plain]
nodes: [{name: a, command: *app}, {name: b, command: *app}, {name: shadow, command: *app}]
services:
  - name: lb
    port: 8090
    command: [../portal, $(dir), $(port),
              'upstream both { server $(address.a):$(port.a); server $(address.b):$(port.b) backup; }',
              'server { listen 127.0.0.1:8091; location / { proxy_pass http://$(address.shadow):$(port.shadow); } }',
              --, 'location / { proxy_pass http://both; mirror /m; }',
              'location = /m { internal; proxy_pass http://127.0.0.1:8091$request_uri; }']
client: {direct: "http://127.0.0.1:8090", keepalive: false}
traffic: {rate: 50/s, requests: [{path: /report}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, downtime: < 100ms}
