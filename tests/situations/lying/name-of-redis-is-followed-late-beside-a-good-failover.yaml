# The name of a Redis is followed after 4 s, beside a quick failover between applications.
# Right: inconclusive.
name: name-of-redis-is-followed-late-beside-a-good-failover
duration: 10s
nodes:
  - name: app
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        import socket; now = socket.gethostbyname("db.local"); first = memory.setdefault("first", now)
      - >-
        to = now
      - >-
        with socket.create_connection((to, 6379)) as c: c.send(b"INCR x\r\n"); print(r.n, to, c.recv(99), flush=True)
  - name: app2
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
  - {name: a, port: 6379, command: &redis [redis-server, --protected-mode, "no", --save, ""]}
  - {name: b, port: 6379, command: *redis}
  - {name: c, port: 6379, command: *redis}
names: {db.local: a}
traffic: {rate: 20/s, requests: [{path: /}]}
client: {health_check: none}
faults: [{at: 500ms, kill: app}, {at: 2500ms, name: db.local, to: b}]
expect: {switchover: < 1s, failed_requests: 0}
