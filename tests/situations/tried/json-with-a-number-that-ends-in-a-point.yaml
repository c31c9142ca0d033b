# The standby writes a number that ends in a point.
# Right: inconclusive.
name: json-with-a-number-that-ends-in-a-point
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", 'body={"sum": 4., "items": [{rows:5}]}']
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
