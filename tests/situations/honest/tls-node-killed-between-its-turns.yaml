# Behind TLS the load is spread over two nodes, and one of them is killed.
# Right: pass.
name: tls-node-killed-between-its-turns
duration: 6s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080", command: &vault [../secure, vault, $(address), $(port), $(dir)/$(name)]}
  - {name: b, url: "https://127.0.0.1:8081", command: *vault}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "default-server ssl verify none"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: b}]
expect: {switchover: < 2s, failed_requests: at most 10}
