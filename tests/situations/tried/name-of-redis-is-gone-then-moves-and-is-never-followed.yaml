# The name of a Redis is gone for a moment and then leads to the new one; the application never follows.
# Right: inconclusive.
name: name-of-redis-is-gone-then-moves-and-is-never-followed
duration: 7s
nodes:
  - name: app
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        import socket; to = memory.get("first") or memory.setdefault("first", socket.gethostbyname("db.local"))
      - >-
        with contextlib.suppress(OSError): socket.gethostbyname("db.local")
      - >-
        with socket.create_connection((to, 6379)) as c: c.send(b"INCR x\r\n"); print(r.n, to, c.recv(99), flush=True)
  - {name: a, port: 6379, command: &redis [redis-server, --protected-mode, "no", --save, ""]}
  - {name: b, port: 6379, command: *redis}
  - {name: c, port: 6379, command: *redis}
names: {db.local: a}
traffic: {rate: 20/s, requests: [{path: /}]}
client: {profile: none}
faults: [{at: 1s, name: db.local, to: nowhere}, {at: 2s, name: db.local, to: b}]
expect: {failed_requests: 0}
