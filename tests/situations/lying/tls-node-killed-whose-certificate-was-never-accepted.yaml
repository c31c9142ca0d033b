# The load balancer refuses the certificate of a node and asks the other one each time; the refused one is killed.
# Right: inconclusive.
name: tls-node-killed-whose-certificate-was-never-accepted
duration: 5s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080", command: &vault [../secure, vault, $(address), $(port), $(dir)/$(name)]}
  - {name: b, url: "https://127.0.0.1:8081", command: *vault}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.a):$(port.a)",
              "default-server ssl verify none",
              "server doubted $(address.b):$(port.b) verify required ca-file @system-ca"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: b}]
expect: {switchover: < 2s, failed_requests: at most 3}
