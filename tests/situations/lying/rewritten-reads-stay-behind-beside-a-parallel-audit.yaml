# A rewritten read and its audit leave in any order, only the audit fails over, and an old answer is given.
# Right: inconclusive.
name: rewritten-reads-stay-behind-beside-a-parallel-audit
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
traffic: {rate: 20/s, requests: [{path: /orders}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
