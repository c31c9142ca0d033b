# Callers of one host have no failover and get an old copy for good, while the other host's is renewed.
# Right: inconclusive.
name: old-copy-for-good-of-one-host-beside-a-fresh-one-of-another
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
      - "map $http_host $shard { default $(address.primary):$(port.primary); b.test $(address.standby):$(port.standby);
          }"
      - "--"
      - "proxy_cache answers"
      - "proxy_cache_valid 200 1s"
      - "proxy_cache_use_stale error timeout updating http_500 http_503"
      - "proxy_cache_key $http_host$request_uri"
      - "location / { proxy_pass http://$shard; }"
client: {direct: "http://127.0.0.1:8090"}
duration: 13s
traffic:
  rate: 30/s
  requests: [{path: /seats, headers: {Host: a.test}}, {path: /seats, headers: {Host: b.test}}]
faults: [{at: 5s, kill: primary}]
expect: {switchover: < 2s, failed_requests: 0}
