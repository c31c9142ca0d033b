# The standby's JSON of a long media type breaks off.
# Right: fail.
name: long-media-type-whose-json-breaks-off
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)",
      "r.type = 'application/vnd.example.inventory.purchase-orders.collection.v2+json'"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)",
      "r.type = 'application/vnd.example.inventory.purchase-orders.collection.v2+json'",
      "r.status, r.out = 200, ITEMS[:40]"]
traffic: {rate: 15/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
