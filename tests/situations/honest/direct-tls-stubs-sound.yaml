# HAProxy takes every caller to the other TLS stub.
# Right: pass.
name: direct-tls-stubs-sound
duration: 4s
nodes: [{name: blue, stub: {tls: true}}, {name: green, stub: {tls: true}}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', default-server ssl verify none, retry-on all-retryable-errors]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
