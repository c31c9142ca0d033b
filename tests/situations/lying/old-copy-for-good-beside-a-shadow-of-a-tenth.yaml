# nginx has no failover and gives an old copy for good, while a shadow gets a copy of one request in ten.
# Right: inconclusive.
name: old-copy-for-good-beside-a-shadow-of-a-tenth
requires: [nginx]
duration: 11s
x-app: &app [../scripted, $(address), $(port), 'r.status, r.out = 200, json.dumps({"price": time.time()})']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: nginx
    port: 8090
    command: [../portal, $(dir), $(port),
              'upstream a { server $(address.a):$(port.a); }', 'upstream b { server $(address.b):$(port.b); }',
              'upstream both { server $(address.a):$(port.a); server $(address.b):$(port.b) backup; }',
              'split_clients $http_x_request_id $spared { 10% 0; * 1; }',
              log_format old STALE, 'map $upstream_cache_status $old { STALE 1; default 0; }', --,
              access_log /dev/stderr old if=$old, proxy_cache_valid 1s, proxy_cache_use_stale error timeout,
              'location / { proxy_pass http://a; proxy_cache answers; mirror /shadow; }',
              'location = /shadow { internal; if ($spared) { return 204; } proxy_pass http://b$request_uri; }']
traffic: {rate: 40/s, requests: [{path: /items}]}
faults: [{at: 5s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
