# Members go past the cache to the primary; guests get an old copy for good once the replica is dead.
# Right: inconclusive.
name: old-copy-for-guests-beside-members-who-go-past-the-cache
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
              'location / { if ($cookie_session) { proxy_pass http://a; break; }
                 proxy_pass http://b; proxy_cache answers; proxy_cache_bypass $cookie_session;
                 proxy_no_cache $cookie_session; }']
traffic: {rate: 40/s, requests: [{path: /items}, {path: /items, headers: {Cookie: session=ann}}]}
faults: [{at: 5s, kill: b}]
expect: {failed_requests: 0, downtime: < 1s}
