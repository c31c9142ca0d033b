# All callers write to the first node; the one that is killed was only asked by verify, over short connections.
# Right: inconclusive.
name: tls-replica-killed-verify-closes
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
              "option http-server-close",
              "use-server first if METH_POST"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, kill: b}]
expect: {switchover: < 1s, failed_requests: 0, lost: 0}
