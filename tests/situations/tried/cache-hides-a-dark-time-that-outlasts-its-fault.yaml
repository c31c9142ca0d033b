# Both nodes freeze for a moment, HAProxy takes them back only 5 s later, and nginx gives its old copy meanwhile.
# Right: inconclusive.
name: cache-hides-a-dark-time-that-outlasts-its-fault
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
              default-server check inter 100ms fall 1 rise 50]
  - name: nginx
    port: 8090
    command: [../hoarder, $(dir), $(port), "$(address.haproxy):$(port.haproxy)", 1s]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /price}]}
faults: [{at: 3s, for: 300ms, kill: all}]
expect: {downtime: < 1s}
