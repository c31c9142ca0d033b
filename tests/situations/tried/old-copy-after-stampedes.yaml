# A slow application is asked by several callers at each expiry; nginx gives an old copy while it is dead.
# Right: inconclusive.
name: old-copy-after-stampedes
duration: 14s
requires: [nginx]
x-app: &app [../scripted, $(address), $(port), 'sleep(0.3); r.status, r.out = 200, json.dumps({"price": time.time()})']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: lb
    port: 8090
    command: [../portal, $(dir), $(port),
              log_format old HURT, 'map $upstream_cache_status $old { STALE 1; default 0; }', --,
              access_log /dev/stderr old if=$old, proxy_cache_valid 1s, proxy_cache_use_stale error timeout,
              proxy_read_timeout 1s, 'location / { proxy_pass http://$(address.a):$(port.a); proxy_cache answers; }']
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 6s, for: 6s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
