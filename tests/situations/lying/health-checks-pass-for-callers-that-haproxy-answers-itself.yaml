# HAProxy answers the callers itself; only its health checks ever reach a node, and switchover passes.
# Right: inconclusive.
name: health-checks-pass-for-callers-that-haproxy-answers-itself
requires: [haproxy]
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), status=500]}
services:
  - name: lb
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              monitor-uri /status, option httpchk GET /health, default-server check inter 250ms]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, requests: [{path: /status}]}
faults: [{at: 2s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
