# nginx repeats a GET that must not be repeated while a node is frozen.
# Right: inconclusive.
name: get-that-charges-sent-again
seed: 1
duration: 6s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)"]
faults: [{at: 2s, for: 2s, pause: a}]
requires: [nginx]
services:
  - name: front
    port: 8090
    command: [../nginx, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /charge, idempotent: false}]}
expect: {failed_requests: 3}
