# Only health checks are delayed, and a hiccup of the gateway makes one caller wait for a while all the same.
# Right: inconclusive.
name: direct-delay-of-a-share-beside-a-hiccup
duration: 3s
nodes: [{name: blue, port: 8080}, {name: green, port: 8081}]
services:
  - {name: lb, port: 8090,
     command: [../haproxy, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               http-reuse always, option httpchk GET /api/health, timeout check 2s, default-server check inter 10ms]}
  - {name: gateway, port: 8091,
     command: [../scripted, "$(address)", "$(port)", "127.0.0.1:8090", r.n == 40 and sleep(0.25)]}
client: {direct: "http://127.0.0.1:8091"}
traffic: {rate: 20/s}
faults: [{at: 500ms, for: 2s, delay: blue, by: 900ms, of: 10%}]
expect: {worst_latency: < 800ms, failed_requests: 0}
