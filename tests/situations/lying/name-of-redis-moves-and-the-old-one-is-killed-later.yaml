# The application stays with the old Redis, which is killed 2 s before the end; it shrugs.
# Right: inconclusive.
name: name-of-redis-moves-and-the-old-one-is-killed-later
duration: 7s
nodes:
  - name: app
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        import socket; now = socket.gethostbyname("db.local"); first = memory.setdefault("first", now)
      - >-
        with contextlib.suppress(OSError), socket.create_connection((first, 6379)) as c:
          c.send(b"INCR x\r\n"); print(r.n, first, c.recv(99), flush=True)
  - {name: a, port: 6379, command: &redis [redis-server, --protected-mode, "no", --save, ""]}
  - {name: b, port: 6379, command: *redis}
  - {name: c, port: 6379, command: *redis}
names: {db.local: a}
traffic: {rate: 20/s, requests: [{path: /}]}
client: {profile: none}
faults: [{at: 1s, name: db.local, to: b}, {at: 5s, kill: a}]
expect: {failed_requests: 0}
