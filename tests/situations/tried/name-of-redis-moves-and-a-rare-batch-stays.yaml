# The name of a Redis moves, and a pool that writes every 3 s stays with the old one.
# Right: inconclusive.
name: name-of-redis-moves-and-a-rare-batch-stays
duration: 6s
nodes:
  - name: app
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        import socket; socket.gethostbyname("db.local")
      - >-
        if r.n == 1: memory["c"] = socket.create_connection(("db.local", 6379))
      - >-
        if r.n % 60 == 10: memory["c"].send(b"INCR x\r\n")
  - {name: a, port: 6379, command: &redis [redis-server, --protected-mode, "no", --save, ""]}
  - {name: b, port: 6379, command: *redis}
names: {db.local: a}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: b}]
expect: {failed_requests: 0}
