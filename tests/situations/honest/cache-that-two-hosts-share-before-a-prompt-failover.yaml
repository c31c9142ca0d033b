# nginx keeps one copy for two hosts, which whoever comes first renews in time.
# Right: pass.
name: cache-that-two-hosts-share-before-a-prompt-failover
requires: [nginx]
duration: 10s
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
      - "upstream nodes { server $(address.a):$(port.a); server $(address.b):$(port.b) backup; }"
      - "--"
      - proxy_cache answers
      - proxy_cache_valid 200 1s
      - proxy_cache_use_stale error timeout updating
      - proxy_cache_key $uri
      - "location / { proxy_pass http://nodes; }"
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 30/s
  requests: [{path: /seats, headers: {Host: a.test}}, {path: /seats, headers: {Host: b.test}}]
faults: [{at: 4s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2} # The kill may meet a refresh.
