# HAProxy tries the standby at once, so the cache of nginx gets each new copy in time.
# Right: pass.
name: cache-of-nginx-before-a-prompt-failover
requires: [haproxy, nginx]
duration: 9s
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
              balance first, retries 2, option redispatch 1, default-server maxconn 100 check inter 1s fall 6]
  - name: nginx
    port: 8090
    command: [../hoarder, $(dir), $(port), "$(address.haproxy):$(port.haproxy)", 1s]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /price}]}
faults: [{at: 3s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2} # The kill may meet a refresh.
