# One of two servers that take turns gives half JSON from the start.
# Right: inconclusive.
name: half-json-from-one-of-two
duration: 3s
nodes:
  - name: blue
    port: 8080
    command: [../server, "$(address)", "$(port)", "body={\"items\": [\"api-1\", \"api-2\", \"api-3\"], \"from\": \"he"]
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic:
  rate: 20/s
  requests: [{path: /items}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
