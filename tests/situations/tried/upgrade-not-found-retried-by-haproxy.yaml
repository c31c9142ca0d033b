# The new version says 404 to every write, which HAProxy takes to the old one; it serves nobody.
# Right: inconclusive.
name: upgrade-not-found-retried-by-haproxy
duration: 5s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "retries 2",
              "retry-on conn-failure empty-response 404"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}, idempotent: true}]}
faults:
  - {at: 1s, upgrade: a, each: 2s,
     to: {command: [../server, "$(address)", "$(port)", takes=404]}}
expect: {failed_requests: 0}
