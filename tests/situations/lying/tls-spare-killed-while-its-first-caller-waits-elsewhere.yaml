# Behind TLS a spare that only got a health check is killed, while the last caller still waits for the dead primary.
# Right: inconclusive.
name: tls-spare-killed-while-its-first-caller-waits-elsewhere
duration: 6s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080", command: &vault [../secure, vault, $(address), $(port), $(dir)/$(name)]}
  - {name: b, url: "https://127.0.0.1:8081", command: *vault}
  - {name: c, url: "https://127.0.0.1:8082", command: *vault}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.b):$(port.b) backup", "$(address.c):$(port.c) backup",
              "default-server ssl verify none on-error mark-down error-limit 1 observe layer4 check inter 5s",
              "server main $(address.a):$(port.a)"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 5/s, requests: [{path: /items}]}
faults: [{at: 1500ms, kill: a}, {at: 1750ms, kill: b, expect: {switchover: < 3s}}]
expect: {failed_requests: at most 10}
