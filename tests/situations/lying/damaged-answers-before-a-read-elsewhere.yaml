# Callers take bodies with flipped bits for good, and a GET behind each, at the other node, hides that.
# Right: inconclusive.
name: damaged-answers-before-a-read-elsewhere
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port)]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port)]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= {path} 0", "GET /seen 1"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /orders}]}
faults: [{at: 2025ms, for: 2s, corrupt: a, ratio: 0.5%}]
expect: {success_ratio: ">= 20%"}
