# Caddy stays with a member of etcd that is cut off; writes fail there, and serializable reads stand still.
# Right: inconclusive.
name: etcd-behind-caddy-reads-old-values-at-a-cut-off-member
duration: 7s
requires: [etcd, caddy]
x-member: &member
  command: [../member, $(dir), $(name), $(address), $(port), $(address.a), $(address.b), $(address.c)]
  ready: {http: /health, within: 20s}
  stop: {signal: KILL}
nodes: [{name: a, <<: *member}, {name: b, <<: *member}, {name: c, <<: *member}]
services:
  - name: caddy
    port: 8090
    command: [../caddy, $(dir), $(port),
              "reverse_proxy $(address.a):$(port.a) $(address.b):$(port.b) $(address.c):$(port.c) {",
              lb_policy first, health_uri /version, health_interval 100ms, health_timeout 200ms, "}"]
client: {direct: "http://127.0.0.1:8090", request_deadline: 1s}
traffic: {rate: 30/s}
register:
  write: {post: /v3/kv/put, body: {key: $(key), value: $(value)}}
  read: {post: /v3/kv/range, body: {key: $(key), serializable: true}, field: kvs.0.value}
faults: [{at: 1s, for: 4s, partition: a}]
expect: {lost: 0, outage: < 1s}
