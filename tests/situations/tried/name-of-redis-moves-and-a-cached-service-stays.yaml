# The name of a Redis moves, and a service that refreshes its cache every 2 s stays with the old one.
# Right: inconclusive.
name: name-of-redis-moves-and-a-cached-service-stays
duration: 7500ms
nodes:
  - {name: a, port: 6379, command: &redis [redis-server, --protected-mode, "no", --save, ""]}
  - {name: b, port: 6379, command: *redis}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        import socket; socket.gethostbyname("db.local")
      - >-
        if r.n == 1: memory["c"] = socket.create_connection(("db.local", 6379))
      - >-
        if r.n % 40 == 20:
          memory["c"].send(b"INCR x\r\n"); print(r.n, memory["c"].getpeername(), memory["c"].recv(99), flush=True)
names: {db.local: a}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /, right: {has: here}}]}
faults: [{at: 1500ms, name: db.local, to: b}]
expect: {switchover: < 2s, failed_requests: 0}
