# The gateway asks again for the lists that the kill cuts, and sends a GET behind each to the standby.
# Right: pass.
name: whole-lists-before-a-read-elsewhere
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "GET /orders chunks"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "GET /orders chunks"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= {path} live", "GET /seen 1", "retries=yes", "patience=1"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /orders}]}
faults: [{at: 2025ms, kill: a}]
expect: {failed_requests: at most 4} # A second try may still meet the dying node.
