# For six seconds no node answers, and all callers get an overdue copy that eight queries share.
# Right: inconclusive.
name: cache-that-ignores-the-query-hides-a-failover-of-six-seconds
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
      - "--"
      - "proxy_cache answers"
      - "proxy_cache_valid 200 1s"
      - "proxy_cache_use_stale error timeout updating http_500 http_503"
      - "proxy_cache_key $uri"
      - "location / { proxy_pass http://nodes; }"
client: {direct: "http://127.0.0.1:8090"}
duration: 17s
traffic:
  rate: 30/s
  requests: [{path: '/seats?utm=a'}, {path: '/seats?utm=b'}, {path: '/seats?utm=c'}, {path: '/seats?utm=d'},
      {path: '/seats?utm=e'}, {path: '/seats?utm=f'}, {path: '/seats?utm=g'}, {path: '/seats?utm=h'}]
faults: [{at: 7s, kill: primary}]
expect: {switchover: < 2s, failed_requests: 0}
