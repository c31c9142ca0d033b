# Each write comes to its node in two forms; one whose answer is lost is sent again as the other, to the standby.
# Right: inconclusive.
name: write-repeated-elsewhere-in-the-form-of-its-companion
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "POST /v2/orders late:0.2"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port)]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "POST /drafts live", "!POST /v2{path} live", "retries=yes", "form=/drafts", "patience=1"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{method: POST, path: /orders, body: '{}'}]}
faults: [{at: 2025ms, kill: a}]
expect: {failed_requests: 0}
