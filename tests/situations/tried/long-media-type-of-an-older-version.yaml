# The standby answers in an older version of a long media type.
# Right: inconclusive.
name: long-media-type-of-an-older-version
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)",
      "r.type = 'application/vnd.example.inventory.purchase-orders.collection.v2+json'"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)",
      "r.type = 'application/vnd.example.inventory.purchase-orders.collection.v1+json'"]
traffic: {rate: 15/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
