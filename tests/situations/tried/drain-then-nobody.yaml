# HAProxy has no failover, which callers feel only once the draining node has ended.
# Right: fail.
name: drain-then-nobody
seed: 1
duration: 7s
nodes:
  - {name: a, command: [../server, $(address), $(port), closes=2.5, buffers=yes]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: front
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              no option redispatch, retries 0, timeout server 3s]
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /}]}
faults: [{at: 1s, terminate: a}]
expect: {switchover: < 1s, failed_requests: at most 500}
