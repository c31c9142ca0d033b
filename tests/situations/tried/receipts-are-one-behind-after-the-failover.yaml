# Since the failover each caller gets the receipt of the write before.
# Right: inconclusive.
name: receipts-are-one-behind-after-the-failover
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 201, r.body"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 201, r.body"
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - "if not r.ask(nodes[0]): r.ask(nodes[1]); r.out, memory[0] = memory.get(0, r.out), r.out"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 2}
