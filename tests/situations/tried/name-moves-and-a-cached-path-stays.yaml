# One route of nginx follows the name; a cached one renews its copy at the old node for good.
# Right: inconclusive.
name: name-moves-and-a-cached-path-stays
requires: [nginx]
duration: 11s
nodes:
  - {name: a, command: [../scripted, $(address), $(port), 'r.path == "/prices" and print("HURT", flush=True)']}
  - {name: b, command: [../scripted, $(address), $(port)]}
names: {db.local: a}
services:
  - name: lb
    port: 8090
    command: [../portal, $(dir), $(port), resolver 10.77.0.0 ipv6=off, --,
              'location / { set $u db.local; proxy_pass http://$u:8080; }',
              'location /prices { proxy_cache answers; proxy_cache_valid 3s; proxy_pass http://$(address.a):8080; }']
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}, {path: /prices}]}
faults: [{at: 4s, name: db.local, to: b}]
expect: {failed_requests: 0}
