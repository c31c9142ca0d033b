# The writer's name moves to the reader, and writes stay.
# Right: inconclusive.
name: name-of-the-writer-moves-to-the-reader-and-writes-stay
duration: 6s
nodes:
  - {name: a, command: [../scripted, $(address), $(port), "r.writes and print(\"write\", flush=True)"]}
  - {name: b, command: [../scripted, $(address), $(port), "r.writes and print(\"write\", flush=True)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /}, {method: PUT, path: /docs, body: {id: $(request)}}]}
names: {rw.local: a, ro.local: b}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        import socket; name = "rw.local" if r.writes else "ro.local"; now = socket.gethostbyname(name)
      - >-
        r.ask(memory.setdefault(name, now) + ":8080")
faults: [{at: 1s, name: rw.local, to: b}]
expect: {switchover: < 2s, failed_requests: 0}
