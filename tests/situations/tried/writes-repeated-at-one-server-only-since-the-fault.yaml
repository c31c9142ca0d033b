# A gateway sends each order twice to the standby, and had never done so before the kill.
# Right: inconclusive.
name: writes-repeated-at-one-server-only-since-the-fault
duration: 4s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - print("made", r.key, flush=True)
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
      - r.ask(nodes[0]) or (r.ask(nodes[1]), r.ask(nodes[1]))
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
