# Other visitors than the callers renew the cache too; its path knows one node, and stays old while that is dead.
# Right: inconclusive.
name: old-copy-for-six-seconds-beside-other-visitors
requires: [nginx, curl]
duration: 13s
x-app: &app [../scripted, $(address), $(port), 'r.status, r.out = 200, json.dumps({"price": time.time()})']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: nginx
    port: 8090
    command: [../portal, $(dir), $(port),
              'upstream a { server $(address.a):$(port.a); }', 'upstream b { server $(address.b):$(port.b); }',
              'upstream both { server $(address.a):$(port.a); server $(address.b):$(port.b) backup; }',
              'log_format old "STALE $http_x_request_id"',
              'map $upstream_cache_status $old { STALE 1; default 0; }', --,
              access_log /dev/stderr old if=$old, proxy_cache_valid 1s, proxy_cache_use_stale error timeout,
              'location / { proxy_pass http://a; proxy_cache answers; }', 'location /me { proxy_pass http://both; }']
  - name: visitors
    command: [sh, -c, 'while sleep 0.05; do curl -so /dev/null 127.0.0.1:$(port.nginx)/items; done']
traffic: {rate: 10/s, requests: [{path: /items}, {path: /me}]}
faults: [{at: 5s, for: 6s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
