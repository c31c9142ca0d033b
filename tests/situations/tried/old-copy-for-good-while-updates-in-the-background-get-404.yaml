# Callers get the dead primary's last answer for good, since each update in the background gets a 404.
# Right: inconclusive.
name: old-copy-for-good-while-updates-in-the-background-get-404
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
    command: [../scripted, $(address), $(port), *now, r.status = 404]
services:
  - name: gateway
    port: 8090
    command:
      - ../portal
      - $(dir)
      - $(port)
      - "upstream nodes { server $(address.primary):$(port.primary); server $(address.standby):$(port.standby) backup;
          }"
      - "--"
      - "proxy_cache answers"
      - "proxy_cache_valid 200 1s"
      - "proxy_cache_use_stale error timeout updating http_500 http_503"
      - "proxy_cache_background_update on"
      - "location / { proxy_pass http://nodes; }"
client: {direct: "http://127.0.0.1:8090"}
duration: 13s
traffic:
  rate: 30/s
  requests: [{path: /seats}]
faults: [{at: 5s, kill: primary}]
expect: {switchover: < 2s, failed_requests: 0}
