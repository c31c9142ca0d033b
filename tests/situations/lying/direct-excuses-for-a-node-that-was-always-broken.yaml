# A third of all callers get an old answer in place of the 500 of one node, before the fault and since.
# Right: inconclusive.
name: direct-excuses-for-a-node-that-was-always-broken
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
  - {name: c, command: [../server, $(address), $(port), status=500]}
services:
  - name: front
    port: 8090
    command: [../balancer, $(address), $(port),
              '$(address.a):$(port.a)', '$(address.b):$(port.b)', '$(address.c):$(port.c)',
              spreads, glosses]
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 3s, kill: a}]
expect: {failed_requests: 2}
