# Behind TLS a node is frozen while it works on one long request, and later the busy node stutters.
# Right: fail.
name: tls-node-frozen-amid-its-only-long-request
warmup: 0s
duration: 8s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080", command: &server [../secure, server, $(address), $(port)]}
  - {name: b, url: "https://127.0.0.1:8081", command: *server}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "default-server ssl verify none", "timeout server 10s",
              "stick-table type integer size 1 store http_req_cnt", "http-request track-sc0 int(1) if { path /items }",
              "http-request set-uri /long?for=1.5 if { sc_http_req_cnt(0) eq 20 }",
              "use-server second if { path /long }", "use-server first if TRUE"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items, right: 200}]}
faults: [{at: 2s, for: 2500ms, pause: b}, {at: 6s, for: 700ms, pause: a}]
expect: {worst_latency: < 2500ms, failed_requests: 0}
