# Since the failover callers get cached answers to a question that has lost its query.
# Right: inconclusive.
name: cache-keeps-what-the-standby-says-without-the-query
requires: [nginx]
nodes:
  - name: primary
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({"hall": r.path.partition("=")[2] or "a", "at": "%.3f" % time.time()})
  - name: standby
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({"hall": r.path.partition("=")[2] or "a", "at": "%.3f" % time.time()})
services:
  - name: gateway
    port: 8090
    command:
      - ../portal
      - $(dir)
      - $(port)
      - "--"
      - "proxy_cache answers"
      - "proxy_cache_valid 200 1s"
      - "error_page 502 504 = @other"
      - "location / { proxy_pass http://$(address.primary):$(port.primary); }"
      - "location @other { proxy_pass http://$(address.standby):$(port.standby)$uri; }"
      - "proxy_cache_key $request_uri"
client: {direct: "http://127.0.0.1:8090"}
duration: 11s
traffic:
  rate: 30/s
  requests: [{path: '/seats?hall=b'}]
faults: [{at: 5s, kill: primary}]
expect: {switchover: < 2s, failed_requests: 0}
