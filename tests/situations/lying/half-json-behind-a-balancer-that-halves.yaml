# The backup gives half JSON behind a balancer that halves.
# Right: fail.
name: half-json-behind-a-balancer-that-halves
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - name: green
    port: 8081
    command: [../server, "$(address)", "$(port)", "body={\"items\": [\"api-1\", \"api-2\", \"api-3\"], \"from\": \"he"]
client: {direct: "http://127.0.0.1:8082"}
traffic:
  rate: 20/s
  requests: [{path: /items}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
services:
  - name: front
    port: 8082
    command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)",
              "$(address.green):$(port.green)", "halves"]
