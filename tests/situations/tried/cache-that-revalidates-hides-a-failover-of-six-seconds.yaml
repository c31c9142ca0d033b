# For six seconds callers get an overdue copy from a cache that used to renew it by a 304.
# Right: inconclusive.
name: cache-that-revalidates-hides-a-failover-of-six-seconds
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
      - &e |
        r.adds += 'ETag: "v1"\r\n'
        if r.headers.get("If-None-Match"): r.status, r.out = 304, ''
  - name: standby
    command: [../scripted, $(address), $(port), *now, *e]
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
      - "proxy_cache_revalidate on"
      - "location / { proxy_pass http://nodes; }"
client: {direct: "http://127.0.0.1:8090"}
duration: 15s
traffic:
  rate: 30/s
  requests: [{path: /seats}]
faults: [{at: 5s, kill: primary}]
expect: {switchover: < 2s, failed_requests: 0}
