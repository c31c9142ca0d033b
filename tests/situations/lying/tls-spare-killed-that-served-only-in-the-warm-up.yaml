# Behind TLS a node is killed that got the first two requests, and none since.
# Right: inconclusive.
name: tls-spare-killed-that-served-only-in-the-warm-up
duration: 6s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080", command: &vault [../secure, vault, $(address), $(port), $(dir)/$(name)]}
  - {name: b, url: "https://127.0.0.1:8081", command: *vault}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "default-server ssl verify none", "stick-table type integer size 1 store http_req_cnt",
              "http-request track-sc0 int(1)", "use-server second if { sc_http_req_cnt(0) le 2 }",
              "use-server first if TRUE"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: b}]
expect: {switchover: < 2s, failed_requests: at most 3}
