# The stub that is killed only gets health checks, over TLS, so no caller meets the fault.
# Right: inconclusive.
name: presence-tls-spare-behind-haproxy
duration: 4s
nodes: [{name: blue, stub: {tls: true}}, {name: green, stub: {tls: true}}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', default-server ssl verify none check inter 200ms,
       option httpchk GET /api/health, use-server first if TRUE]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s}
faults: [{at: 1s, kill: green}]
expect: {switchover: < 1s, failed_requests: 0}
