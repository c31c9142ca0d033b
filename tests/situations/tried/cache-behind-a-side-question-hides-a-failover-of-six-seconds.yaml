# For six seconds callers get an overdue copy, while the side question of each is answered.
# Right: inconclusive.
name: cache-behind-a-side-question-hides-a-failover-of-six-seconds
requires: [haproxy, nginx]
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - &now |
        r.status, r.out = 200, json.dumps({"seats": [1, 2, 3], "as_of": "%.3f" % time.time()})
        r.adds = "As-Of: %.3f\r\n" % time.time()
  - name: standby
    command: [../scripted, $(address), $(port), *now]
services:
  - name: balancer
    port: 8091
    command: [../haproxy, $(dir), $(port), "$(address.primary):$(port.primary) check inter 2s fall 4",
        "$(address.standby):$(port.standby) backup", retries 0, no option redispatch]
  - name: gateway
    port: 8090
    command:
      - ../portal
      - $(dir)
      - $(port)
      - "upstream nodes { server 127.0.0.1:8091; }"
      - "upstream auth { server $(address.primary):$(port.primary); server $(address.standby):$(port.standby) backup; }"
      - "--"
      - "proxy_cache answers"
      - "proxy_cache_valid 200 1s"
      - "proxy_cache_use_stale error timeout updating http_500 http_503"
      - "location / { auth_request /auth; proxy_pass http://nodes; }"
      - "location = /auth { proxy_cache off; proxy_pass http://auth; }"
client: {direct: "http://127.0.0.1:8090"}
duration: 17s
traffic:
  rate: 30/s
  requests: [{path: /seats}]
faults: [{at: 7s, kill: primary}]
expect: {switchover: < 2s, failed_requests: 0}
