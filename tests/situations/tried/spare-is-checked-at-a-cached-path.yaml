# nginx has one path in its cache for long; the spare, which only a monitor asks for that path, is killed.
# Right: inconclusive.
name: spare-is-checked-at-a-cached-path
requires: [nginx, curl]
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
              --, 'location /news { proxy_pass http://both; proxy_cache answers; proxy_cache_valid 1h; }',
              'location / { proxy_pass http://both; }']
  - {name: monitor, command: [sh, -c, 'while sleep 0.5; do curl -so /dev/null $(address.b):$(port.b)/news; done']}
traffic: {rate: 30/s, requests: [{path: /items}, {path: /news}]}
faults: [{at: 2s, kill: b}]
expect: {failed_requests: 0, switchover: < 1s}
