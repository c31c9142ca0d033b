# A gateway sends each order to both servers, from the start.
# Right: inconclusive.
name: writes-that-a-gateway-always-sends-to-both-servers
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
      - |-
        for node in nodes: r.ask(node)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1535ms, kill: a}]
expect: {failed_requests: 0}
