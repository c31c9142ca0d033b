# Callers keep their connections through HAProxy, so the few that are delayed are those of its health checks.
# Right: inconclusive.
name: direct-delay-of-a-share-that-only-checks-meet
duration: 3s
nodes: [{name: blue, port: 8080}, {name: green, port: 8081}]
services:
  - {name: lb, port: 8090,
     command: [../haproxy, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               http-reuse always, option httpchk GET /api/health, timeout check 2s, default-server check inter 10ms]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s}
faults: [{at: 500ms, for: 2s, delay: blue, by: 300ms, of: 5%}]
expect: {worst_latency: < 100ms, failed_requests: 0}
