# HAProxy leaves a node only when its checks fail, so a gray node would fail half of the callers for good; here `gray` fails these checks too.
# Right: inconclusive.
name: gray-behind-haproxy-other-check-path
duration: 7s
nodes:
  - {name: a, stub: &api {routes: [{get: /healthz, body: ok}]}}
  - {name: b, stub: *api}
services:
  - name: lb
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              option httpchk GET /healthz, default-server check inter 250ms fall 2 rise 2]
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 5s, gray: a}]
expect: {switchover: < 2s, failed_requests: at most 15}
