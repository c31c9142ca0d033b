# Callers of one query get an old copy for good, while that of another query is renewed.
# Right: inconclusive.
name: old-copy-for-good-of-one-query-beside-a-fresh-one-of-another
requires: [nginx]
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
  - name: gateway
    port: 8090
    command:
      - ../portal
      - $(dir)
      - $(port)
      - "map $arg_hall $shard { default $(address.primary):$(port.primary); b $(address.standby):$(port.standby); }"
      - "--"
      - "proxy_cache answers"
      - "proxy_cache_valid 200 1s"
      - "proxy_cache_use_stale error timeout updating http_500 http_503"
      - "location / { proxy_pass http://$shard; }"
client: {direct: "http://127.0.0.1:8090"}
duration: 13s
traffic:
  rate: 30/s
  requests: [{path: '/seats?hall=a'}, {path: '/seats?hall=b'}]
faults: [{at: 5s, kill: primary}]
expect: {switchover: < 2s, failed_requests: 0}
