# The gateway has no failover, and the replica is killed in place of the primary, amid reads and writes.
# Right: inconclusive.
name: replica-is-killed-as-current-beside-reads
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "peer = os.environ['PEER']; print('serves', flush=True)"
      - "if r.writes: r.path = '/replicate'; r.ask(peer)"
      - "r.status, r.out, r.type = 200, ITEMS, 'application/json'"
    env: {PEER: "$(address.b):$(port.b)"}
  - {name: b, command: [../scripted, $(address), $(port)]}
services:
  - {name: gate, port: 8090, command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", stays]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}, {method: PUT, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, kill: b}]
expect: {switchover: < 1s, failed_requests: 2}
