# HAProxy needs 6 s to leave the dead node, and nginx says 'try again later' once its plain copy has expired.
# Right: inconclusive.
name: excuses-of-nginx-for-five-seconds-differ-from-its-cache
requires: [haproxy, nginx]
duration: 12s
nodes:
  - {name: a, command: &server [../server, $(address), $(port), packs=no]}
  - {name: b, command: *server}
services:
  - name: haproxy
    port: 8091
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              balance first, retries 0, default-server maxconn 100 check inter 1s fall 6]
  - name: nginx
    port: 8090
    command: [../nginx, $(dir), $(port), "$(address.haproxy):$(port.haproxy) max_fails=0",
              "$(address.haproxy):$(port.haproxy)", proxy_cache answers, proxy_cache_valid 200 1s,
              error_page 502 503 504 = @excuse]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 3s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
