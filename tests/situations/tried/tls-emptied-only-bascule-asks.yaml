# Behind TLS no caller comes back to the emptied node; only bascule's own questions do.
# Right: inconclusive.
name: tls-emptied-only-bascule-asks
duration: 5s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080",
     command: [../secure, vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: b, url: "https://127.0.0.1:8081",
     command: [../secure, vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "default-server ssl verify none",
              "retries 2",
              "stick-table type ip size 1",
              "stick on dst"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, restart: a, data: lost}]
expect: {failed_requests: at most 2}
