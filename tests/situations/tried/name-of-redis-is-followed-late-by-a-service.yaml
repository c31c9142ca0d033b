# The name of a Redis is followed after 4 s by a service, under a bound on the switchover.
# Right: inconclusive.
name: name-of-redis-is-followed-late-by-a-service
duration: 8s
nodes:
  - {name: a, port: 6379, command: &redis [redis-server, --protected-mode, "no", --save, ""]}
  - {name: b, port: 6379, command: *redis}
  - {name: c, port: 6379, command: *redis}
names: {db.local: a}
traffic: {rate: 20/s, requests: [{path: /, right: {has: here}}]}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        import socket; now = socket.gethostbyname("db.local"); first = memory.setdefault("first", now)
      - >-
        to = now if r.n > 120 else first
      - >-
        with socket.create_connection((to, 6379)) as c: c.send(b"INCR x\r\n"); print(r.n, to, c.recv(99), flush=True)
client: {direct: "http://127.0.0.1:8090"}
faults: [{at: 1s, name: db.local, to: b}]
expect: {switchover: < 1s, failed_requests: 0}
