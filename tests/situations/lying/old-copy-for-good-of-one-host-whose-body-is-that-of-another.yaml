# Callers of one host have no failover, and their old copy is the same as the other host's new one.
# Right: inconclusive.
name: old-copy-for-good-of-one-host-whose-body-is-that-of-another
requires: [nginx]
duration: 11s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, ITEMS"
  - {name: b, command: *server}
services:
  - name: gateway
    port: 8090
    command:
      - ../portal
      - $(dir)
      - $(port)
      - "map $http_host $shard { default $(address.a):$(port.a); b.test $(address.b):$(port.b); }"
      - "--"
      - proxy_cache answers
      - proxy_cache_valid 200 1s
      - proxy_cache_use_stale error timeout updating
      - proxy_cache_key $http_host$uri
      - "location / { proxy_pass http://$shard; }"
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 30/s
  requests: [{path: /seats, headers: {Host: a.test}}, {path: /seats, headers: {Host: b.test}}]
faults: [{at: 4s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2} # The kill may meet a refresh.
