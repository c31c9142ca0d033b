# A search and a mutation share a path, and the gateway repeats both after a freeze.
# Right: inconclusive.
name: search-and-write-at-one-path-are-both-repeated
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command: [../scripted, $(address), $(port)]
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - "r.serve()"
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 30/s
  slow: 1s
  requests:
    - {method: POST, path: /graphql, body: {query: items}, idempotent: true, weight: 4}
    - {method: POST, path: /graphql, body: {mutation: pay, id: $(request)}}
faults: [{at: 1s, for: 2s, pause: a}]
expect: {failed_requests: 0}
