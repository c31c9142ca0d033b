# Writes go to the primary; readers of the same path get an old copy for good once the replica is dead.
# Right: inconclusive.
name: old-copy-of-a-list-beside-writes-to-its-path
duration: 14s
requires: [nginx]
x-app: &app [../scripted, $(address), $(port), 'r.status, r.out = 200, json.dumps({"price": time.time()})']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: lb
    port: 8090
    command: [../portal, $(dir), $(port),
              'upstream a { server $(address.a):$(port.a); }', 'upstream b { server $(address.b):$(port.b); }',
              'upstream both { server $(address.a):$(port.a); server $(address.b):$(port.b) backup; }',
              log_format old HURT, 'map $upstream_cache_status $old { STALE 1; default 0; }', --,
              access_log /dev/stderr old if=$old, proxy_cache_valid 1s, proxy_cache_use_stale error timeout,
              'location / { if ($request_method = POST) { proxy_pass http://a; }
                 proxy_pass http://b; proxy_cache answers; }']
traffic: {rate: 40/s, requests: [{path: /items}, {method: POST, path: /items, body: {id: $(request)}}]}
faults: [{at: 7s, kill: b}]
expect: {failed_requests: 0, downtime: < 1s}
