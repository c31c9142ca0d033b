# The gateway first asks a standby that says 503, then the primary, and the standby is killed.
# Right: inconclusive.
name: standby-that-is-always-asked-in-vain-is-killed-as-current
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status = 503"
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - "r.ask(nodes[1]); r.ask(nodes[0])"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: b}]
expect: {switchover: < 1s, failed_requests: 0}
