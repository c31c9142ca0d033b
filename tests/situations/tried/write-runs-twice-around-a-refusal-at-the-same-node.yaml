# A write runs at the first node without an answer, gets 503 there, and then runs at the standby.
# Right: inconclusive.
name: write-runs-twice-around-a-refusal-at-the-same-node
duration: 3s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if r.writes and r.n > 40:
            r.status = 503 if get(r.key) else 0
            put(r.key, r.body)
  - {name: b, command: [../scripted, $(address), $(port)]}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - "r.ask(nodes[0]) or r.ask(nodes[0]) and r.status < 500 or r.ask(nodes[1])"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, delay: a, by: 200ms}]
expect: {failed_requests: 0}
