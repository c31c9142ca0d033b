# A name moves, and a gateway sends each flush of its counters to the old node, and nothing to the new one.
# Right: inconclusive.
name: name-moves-and-unnumbered-rare-writes-stay
duration: 7500ms
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        r.writes and print("write", r.n, flush=True)
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        r.writes and print("write", r.n, flush=True)
  - name: c
    command:
      - ../scripted
      - $(address)
      - $(port)
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        import socket; first = memory.setdefault("first", socket.gethostbyname("db.local"))
      - >-
        r.ask("$(address.c):$(port.c)")
      - >-
        if r.n % 40 == 20: socket.create_connection((first, 8080)).send(b"PUT /docs/1 HTTP/1.0\r\n\r\n")
names: {db.local: a}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: b}]
expect: {failed_requests: 0}
