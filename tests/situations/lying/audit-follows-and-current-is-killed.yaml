# The gateway has no failover, and the node that serves is to be killed, while another gets audits.
# Right: inconclusive.
name: audit-follows-and-current-is-killed
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command: [../scripted, $(address), $(port)]
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - "r.ask(nodes[0]); kept = r.status, r.out; r.path = '/audit'; r.ask(nodes[1]); r.status, r.out = kept"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1025ms, kill: current}]
expect: {outage: < 1s, failed_requests: 2}
