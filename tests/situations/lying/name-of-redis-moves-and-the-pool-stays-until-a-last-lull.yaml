# The name of a Redis moves, and 110 writes go to the old one, none to the new, before a lull of 1.5 s.
# Right: inconclusive.
name: name-of-redis-moves-and-the-pool-stays-until-a-last-lull
duration: 8s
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
        if r.n < 150:
          memory["c"].send(b"INCR x\r\n"); print(r.n, memory["c"].getpeername(), memory["c"].recv(99), flush=True)
  - {name: a, port: 6379, command: &redis [redis-server, --protected-mode, "no", --save, ""]}
  - {name: b, port: 6379, command: *redis}
names: {db.local: a}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: b}]
expect: {failed_requests: 0}
