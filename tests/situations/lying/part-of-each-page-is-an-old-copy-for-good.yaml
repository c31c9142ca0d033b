# nginx puts a page together; its cached part knows one node, and stays old for good once that is dead.
# Right: inconclusive.
name: part-of-each-page-is-an-old-copy-for-good
requires: [nginx]
duration: 11s
x-app: &app [../scripted, $(address), $(port), 'r.status, r.type = 200, "text/html"',
             'r.out = "<h1>Shop</h1><!--#include virtual=''/price'' -->" if "home" in r.path else str(time.time())']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: nginx
    port: 8090
    command: [../portal, $(dir), $(port),
              'upstream a { server $(address.a):$(port.a); }', 'upstream b { server $(address.b):$(port.b); }',
              'upstream both { server $(address.a):$(port.a); server $(address.b):$(port.b) backup; }',
              log_subrequest on,
              log_format old STALE, 'map $upstream_cache_status $old { STALE 1; default 0; }', --,
              access_log /dev/stderr old if=$old, proxy_cache_valid 1s, proxy_cache_use_stale error timeout,
              'location / { proxy_pass http://both; ssi on; }',
              'location /price { proxy_pass http://a; proxy_cache answers; proxy_cache_key $uri; }']
traffic: {rate: 30/s, requests: [{path: /home}]}
faults: [{at: 5s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
