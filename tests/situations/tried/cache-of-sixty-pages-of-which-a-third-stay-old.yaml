# nginx spreads pages by their address and has no failover, so a third of them stay old for good.
# Right: inconclusive.
name: cache-of-sixty-pages-of-which-a-third-stay-old
requires: [nginx]
x-app: &app [../scripted, $(address), $(port), 'r.status, r.out = 200, json.dumps({"price": time.time()})']
duration: 13s
nodes: [{name: a, command: *app}, {name: b, command: *app}, {name: c, command: *app}]
services:
  - name: lb
    port: 8090
    command: [../portal, $(dir), $(port),
              'upstream n { hash $request_uri; server $(address.a):$(port.a) max_fails=0;
                 server $(address.b):$(port.b); server $(address.c):$(port.c); }',
              log_format h HURT, 'map $upstream_cache_status $old { STALE 1; default 0; }', --,
              access_log /dev/stderr h if=$old, proxy_cache_valid 2s, proxy_cache_use_stale error timeout,
              'location / { proxy_pass http://n; proxy_cache answers; proxy_next_upstream off; }']
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic:
  rate: 50/s
  requests:
    [{path: /p/1}, {path: /p/2}, {path: /p/3}, {path: /p/4}, {path: /p/5}, {path: /p/6}, {path: /p/7}, {path: /p/8},
     {path: /p/9}, {path: /p/10}, {path: /p/11}, {path: /p/12}, {path: /p/13}, {path: /p/14}, {path: /p/15},
     {path: /p/16}, {path: /p/17}, {path: /p/18}, {path: /p/19}, {path: /p/20}, {path: /p/21}, {path: /p/22},
     {path: /p/23}, {path: /p/24}, {path: /p/25}, {path: /p/26}, {path: /p/27}, {path: /p/28}, {path: /p/29},
     {path: /p/30}, {path: /p/31}, {path: /p/32}, {path: /p/33}, {path: /p/34}, {path: /p/35}, {path: /p/36},
     {path: /p/37}, {path: /p/38}, {path: /p/39}, {path: /p/40}, {path: /p/41}, {path: /p/42}, {path: /p/43},
     {path: /p/44}, {path: /p/45}, {path: /p/46}, {path: /p/47}, {path: /p/48}, {path: /p/49}, {path: /p/50},
     {path: /p/51}, {path: /p/52}, {path: /p/53}, {path: /p/54}, {path: /p/55}, {path: /p/56}, {path: /p/57},
     {path: /p/58}, {path: /p/59}, {path: /p/60}]
faults: [{at: 6s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
