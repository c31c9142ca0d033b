# Since the failover callers get the answer that a stub gave for another path.
# Right: inconclusive.
name: fallback-of-nginx-keeps-one-answer-of-stubs-for-all-paths
requires: [nginx]
nodes:
  - name: primary
    stub: &stub
      routes:
        - {get: /users/ann, body: {user: ann}}
        - {get: /users/bob, body: {user: bob}}
        - {post: /orders, status: 201, body: {taken: true}}
  - {name: standby, stub: *stub}
services:
  - name: gateway
    port: 8090
    command:
      - ../portal
      - $(dir)
      - $(port)
      - "--"
      - "error_page 502 504 = @other"
      - "location / { proxy_pass http://$(address.primary):$(port.primary); }"
      - "location @other { proxy_cache answers; proxy_cache_key x; proxy_ignore_headers Cache-Control;
          proxy_cache_valid 200 1s; proxy_pass http://$(address.standby):$(port.standby); }"
client: {direct: "http://127.0.0.1:8090"}
duration: 6s
traffic:
  rate: 30/s
  requests: [{path: /users/ann, right: {field: user}}, {path: /users/bob, right: {field: user}}]
faults: [{at: 2.016s, kill: primary}]
expect: {failed_requests: 0, corrupted: 0}
