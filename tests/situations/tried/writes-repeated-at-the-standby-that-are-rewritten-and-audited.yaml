# A gateway adds /v1 to each path and audits afterwards, and it sends each order that a frozen server has to the other.
# Right: inconclusive.
name: writes-repeated-at-the-standby-that-are-rewritten-and-audited
duration: 5s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - |-
        if r.path == "/v1/orders": print("made", r.key, flush=True)
  - {name: b, command: *server}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - r.path = "/v1" + r.path
      - r.ask(nodes[0], 0.1) or r.ask(nodes[1])
      - answer = r.status, r.out
      - r.path, r.body = "/audit", "done"; r.ask(nodes[0], 0.1) or r.ask(nodes[1])
      - r.status, r.out = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1535ms, for: 2s, pause: a}]
expect: {switchover: < 1s, failed_requests: 0}
