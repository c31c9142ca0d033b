# A rewritten write and its audit leave in any order, only the audit fails over, and callers are thanked.
# Right: inconclusive.
name: rewritten-writes-stay-behind-beside-a-parallel-audit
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
              "!= /v1{path} 0", "POST /audit live", "shuffles=yes", "glosses=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
