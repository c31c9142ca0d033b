# The real nginx adds /v1 to each path, audits by post_action, and turns each 500 of the standby into a 200.
# Right: inconclusive.
name: direct-nginx-that-rewrites-and-audits-excuses-the-standby
requires: [nginx]
duration: 4s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "if r.path == '/v1/items': r.status = 500; print('failed', flush=True)"
services:
  - name: gateway
    port: 8090
    command:
      - ../nginx
      - $(dir)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - rewrite ^ /v1$uri break
      - post_action /audit
      - error_page 500 = /sorry; } location = /sorry { post_action /audit
      - default_type application/json
      - |-
        return 200 '{"items": [], "error": "please try again later"}'; } location = /audit { proxy_pass http://nodes
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
