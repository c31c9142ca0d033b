# Searches go past the cache and fail over; the plain list of the same path stays old for good.
# Right: inconclusive.
name: old-copy-of-the-first-page-beside-searches-past-the-cache
duration: 12s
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
              'location / { if ($args) { proxy_pass http://both; }
                 proxy_pass http://a; proxy_cache answers; proxy_cache_bypass $args; proxy_no_cache $args; }']
traffic: {rate: 40/s, requests: [{path: /items}, {path: "/items?q=tea"}]}
faults: [{at: 5s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
