# HAProxy needs 5 to 6 s to leave the dead node, and nginx before it gives its old copy meanwhile.
# Right: inconclusive.
name: cache-of-nginx-hides-a-failover-of-six-seconds
requires: [haproxy, nginx]
duration: 12s
nodes:
  - name: a
    command: &clock
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, json.dumps({'now': '%.3f' % time.time()})"
  - {name: b, command: *clock}
services:
  - name: haproxy
    port: 8091
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              balance first, retries 0, default-server maxconn 100 check inter 1s fall 6]
  - name: nginx
    port: 8090
    command: [../hoarder, $(dir), $(port), "$(address.haproxy):$(port.haproxy)", 1s]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /price}]}
faults: [{at: 3s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
