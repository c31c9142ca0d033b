# The name moves, and the gateway looks it up but keeps its TLS connection to the old stub.
# Right: inconclusive.
name: name-moves-and-a-pool-under-tls-stays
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
            pool = memory.setdefault('pool', http.client.HTTPSConnection('db.local', 8080))
            pool.request('GET', r.path, None, r.sent)
            answer = pool.getresponse()
            r.status, r.out = answer.status, answer.read().decode()
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s}
faults: [{at: 1s, name: db.local, to: b}]
expect: {failed_requests: 0}
