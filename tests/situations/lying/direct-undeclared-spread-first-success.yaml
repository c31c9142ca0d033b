# HAProxy spreads load and never leaves the frozen node.
# Right: inconclusive.
name: direct-undeclared-spread-first-success
duration: 4s
nodes: [{name: blue}, {name: green}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', timeout server 5s]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 2s, pause: blue}]
expect: {first_success: < 500ms, failed_requests: 0}
