# nginx caches and has no failover, and the node that gets its copies is killed in place of the one that serves.
# Right: inconclusive.
name: shadow-of-nginx-with-a-cache-is-killed-as-current
requires: [nginx]
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - name: front
    port: 8090
    command:
      - ../nginx
      - $(dir)
      - $(port)
      - $(address.green):$(port.green)
      - 127.0.0.1:8099
      - mirror /shadow
      - location = /shadow { proxy_pass http://$(address.blue):$(port.blue)$request_uri; }
        location = /offers { proxy_pass http://nodes; proxy_cache answers; proxy_cache_valid 1s; } gzip off
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /, weight: 4}, {path: /offers}]}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
