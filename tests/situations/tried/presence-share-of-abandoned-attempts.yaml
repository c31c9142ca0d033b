# The slow node gets requests, but HAProxy takes none of its answers.
# Right: fail.
name: presence-share-of-abandoned-attempts
duration: 4s
nodes: [{name: blue}, {name: green, stub: {latency: 300ms}}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', timeout server 100ms, retry-on all-retryable-errors]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {rate: 20/s}
faults: []
expect: {failed_requests: 0, share.green: at least 30%}
