# The name moves, and the TLS connection of the gateway follows 3 s later.
# Right: inconclusive.
name: name-moves-and-a-pool-under-tls-follows-late
duration: 6s
nodes: [{name: a, stub: {tls: true}}, {name: b, stub: {tls: true}}]
names: {db.local: {to: a, ttl: 1s}}
services:
  - name: gateway
    port: 8090
    env: {SSL_CERT_FILE: $(ca)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        import socket
        socket.gethostbyname('db.local')
        with memory.setdefault('turn', threading.Lock()):
            pool = memory.setdefault(r.n // 50, http.client.HTTPSConnection('db.local', 8080))
            pool.request('GET', r.path, None, r.sent)
            answer = pool.getresponse()
            r.status, r.out = answer.status, answer.read().decode()
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s}
faults: [{at: 1s, name: db.local, to: b}]
expect: {switchover: < 1500ms}
