# An nginx without any failover gives a canary one request in 61, and the canary is cut off just after its turn.
# Right: inconclusive.
name: canary-of-nginx-is-cut-off-between-its-turns
requires: [nginx]
duration: 3200ms
nodes:
  - {name: main}
  - {name: canary}
services:
  - name: balancer
    port: 8090
    command:
      - ../portal
      - $(dir)
      - $(port)
      - "upstream nodes { server $(address.main):$(port.main) weight=60; server $(address.canary):$(port.canary); }"
      - --
      - "location / { proxy_pass http://nodes; proxy_next_upstream off; }"
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 625ms, cut_off: canary}]
expect: {switchover: < 1s, failed_requests: 0}
