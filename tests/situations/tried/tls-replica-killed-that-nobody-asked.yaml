# All callers write to the first node; the one that is killed was asked by nobody.
# Right: inconclusive.
name: tls-replica-killed-that-nobody-asked
duration: 4s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080",
     command: [../secure, vault, "$(address)", "$(port)", "$(dir)/shared"]}
  - {name: b, url: "https://127.0.0.1:8081",
     command: [../secure, vault, "$(address)", "$(port)", "$(dir)/shared"]}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "default-server ssl verify none",
              "retries 2",
              "use-server first if METH_POST"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults: [{at: 1s, kill: b}]
expect: {switchover: < 1s, failed_requests: 0}
