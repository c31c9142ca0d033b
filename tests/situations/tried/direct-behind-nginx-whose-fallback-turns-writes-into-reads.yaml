# The fallback of nginx sends each order to the standby as a GET, and none is placed.
# Right: inconclusive.
name: direct-behind-nginx-whose-fallback-turns-writes-into-reads
duration: 8s
nodes:
  - name: primary
    stub: &shop {routes: [{post: /orders, status: 201, body: {id: 7}}, {get: /orders, body: [{id: 1}]}]}
  - {name: backup, stub: *shop}
services:
  - name: proxy
    port: 8090
    command: [../nginx, $(dir), $(port), "127.0.0.1:$(port.primary)", "127.0.0.1:$(port.primary)",
              "location /spare/ { proxy_pass http://127.0.0.1:$(port.backup)/", "} error_page 502 = /spare$uri"]
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 10/s, requests: [{method: POST, path: /orders, body: tea}]}
faults: [{at: 1s, for: 6s, kill: primary}]
expect: {switchover: under 3s, failed_requests: 5}
