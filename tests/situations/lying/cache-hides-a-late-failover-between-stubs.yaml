# HAProxy needs 5 to 6 s to leave the dead stub, and nginx before it gives its old copy meanwhile.
# Right: inconclusive.
name: cache-hides-a-late-failover-between-stubs
requires: [haproxy, nginx]
duration: 12s
nodes: [{name: a}, {name: b}]
services:
  - name: haproxy
    port: 8091
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              balance first, retries 0, default-server maxconn 100 check inter 1s fall 6]
  - name: nginx
    port: 8090
    command: [../hoarder, $(dir), $(port), "$(address.haproxy):$(port.haproxy)", 1s,
              proxy_ignore_headers Cache-Control]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s}
faults: [{at: 3s, kill: a}]
expect: {downtime: < 1s, failed_requests: 0}
