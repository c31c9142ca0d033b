# The backup has no prices, and says 0.00.
# Right: fail.
name: field-is-zero-with-decimals
seed: 1
duration: 6s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)", 'body={"price": 3.50}']
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)", 'body={"price": 0.00}']
faults: [{at: 2s, kill: a}]
traffic: {rate: 30/s, requests: [{path: /items, right: {field: price}}]}
expect: {failed_requests: 3}
