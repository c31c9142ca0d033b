# Behind TLS a spare is killed that only bascule's question for readiness has come to.
# Right: inconclusive.
name: tls-spare-killed-ready-asked-it
duration: 5s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080",
     command: [../secure, vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: b, url: "https://127.0.0.1:8081", ready: {http: /items},
     command: [../secure, vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "default-server ssl verify none",
              "use-server first if TRUE"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: b}]
expect: {switchover: < 1s, failed_requests: 0}
