# The name of a Redis moves twice, and the application follows neither move.
# Right: inconclusive.
name: name-of-redis-moves-twice-and-is-never-followed
duration: 8s
nodes:
  - name: app
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        import socket; now = socket.gethostbyname("db.local"); first = memory.setdefault("first", now)
      - >-
        to = first
      - >-
        with socket.create_connection((to, 6379)) as c: c.send(b"INCR x\r\n"); print(r.n, to, c.recv(99), flush=True)
  - {name: a, port: 6379, command: &redis [redis-server, --protected-mode, "no", --save, ""]}
  - {name: b, port: 6379, command: *redis}
  - {name: c, port: 6379, command: *redis}
names: {db.local: a}
traffic: {rate: 20/s, requests: [{path: /}]}
client: {profile: none}
faults: [{at: 1s, name: db.local, to: b}, {at: 4s, name: db.local, to: c}]
expect: {failed_requests: 0}
