# The disk of the member of etcd that Caddy prefers hangs; its checks pass, so writes wait to the end.
# Right: fail.
name: etcd-behind-caddy-whose-serving-member-has-a-disk-that-hangs
duration: 6s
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
traffic: {rate: 30/s, requests: [{method: POST, path: /v3/kv/put, body: {key: YQ==, value: dg==}}, {path: /version}]}
faults: [{at: 1s, disk: a, how: hang}]
expect: {switchover: < 3s, failed_requests: at most 100}
