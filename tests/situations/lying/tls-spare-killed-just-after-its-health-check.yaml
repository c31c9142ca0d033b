# Behind TLS a node is killed that only ever got a health check each second.
# Right: inconclusive.
name: tls-spare-killed-just-after-its-health-check
duration: 7s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080", command: &vault [../secure, vault, $(address), $(port), $(dir)/$(name)]}
  - {name: b, url: "https://127.0.0.1:8081", command: *vault}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "option httpchk GET /items", "default-server ssl verify none check inter 1s", "use-server first if TRUE"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 12/s, requests: [{path: /items}]}
faults: [{at: 2200ms, kill: b}]
expect: {switchover: < 2s, failed_requests: at most 3}
