# The kill cuts four lists, the gateway ends them properly, and a GET behind each, at the standby, hides that.
# Right: inconclusive.
name: half-answers-in-chunks-before-a-read-elsewhere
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
              "!= {path} live", "GET /seen 1", "halves=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /orders}]}
faults: [{at: 2025ms, kill: a}]
expect: {failed_requests: 0}
