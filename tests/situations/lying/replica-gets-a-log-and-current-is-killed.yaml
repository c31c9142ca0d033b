# The gateway has no failover, and the node that serves is to be killed, which ships a log to a replica.
# Right: inconclusive.
name: replica-gets-a-log-and-current-is-killed
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "peer = os.environ['PEER']; print('serves', flush=True)"
      - "r.path = '/replicate'; r.ask(peer)"
      - "r.status, r.out, r.type = 200, ITEMS, 'application/json'"
    env: {PEER: "$(address.b):$(port.b)"}
  - {name: b, command: [../scripted, $(address), $(port)]}
services:
  - {name: gate, port: 8090, command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", stays]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1025ms, kill: current}]
expect: {outage: < 1s, failed_requests: 2}
