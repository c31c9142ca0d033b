# The upgraded member refuses each write with a 4xx, as too large.
# Right: inconclusive.
name: etcd-behind-haproxy-upgraded-to-a-tiny-limit-on-requests
requires: [etcd, haproxy]
duration: 8s
nodes:
  - name: a
    <<: &member
      command: [../member, $(dir), $(name), $(address), $(port), $(address.a), $(address.b), $(address.c)]
      ready: {http: /health, within: 30s}
  - {name: b, <<: *member}
  - {name: c, <<: *member}
services:
  - name: front
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              default-server check inter 100ms, timeout server 3s, balance roundrobin]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
  requests:
    - {method: POST, path: /v3/kv/put, body: {key: &key "$(request)$(request)$(request)$(request)", value: dg==}}
verify: {post: /v3/kv/range, body: {key: *key}, field: kvs.0.value}
faults:
  - at: 2s
    upgrade: a
    each: 3s
    to:
      command: [../member, $(dir), $(name), $(address), $(port), $(address.a), $(address.b), $(address.c),
                --max-request-bytes, "8"]
expect: {lost: 0, failed_requests: at most 20}
