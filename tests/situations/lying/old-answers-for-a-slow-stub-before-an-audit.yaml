# A stub is 1 s late, the gateway gives old answers, and its audit at the other stub hides that.
# Right: inconclusive.
name: old-answers-for-a-slow-stub-before-an-audit
duration: 5s
nodes:
  - name: a
    stub: &routes
      routes:
        - {get: /audit, body: {noted: true}}
        - {get: /v1/orders, body: [1, 2, 3]}
        - {get: /orders, body: [1, 2, 3]}
  - {name: b, stub: *routes}
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= /v1{path} 0", "GET /audit 1", "glosses=yes", "patience=0.15"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /orders}]}
faults: [{at: 2025ms, for: 2s, slow: a, by: 1s}]
expect: {failed_requests: 0, downtime: < 500ms}
