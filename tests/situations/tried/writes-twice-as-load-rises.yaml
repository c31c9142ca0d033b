# Under load HAProxy sends writes to both stubs.
# Right: inconclusive.
name: writes-twice-as-load-rises
duration: 6s
nodes: [{name: blue, stub: {capacity: 15/s}}, {name: green}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', retry-on all-retryable-errors]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic:
  requests: [{method: POST, path: /api/reservations, body: {seat: $(request)}}]
  rate: [10/s, {at: 1s, rate: 60/s}, {at: 2s, rate: 5/s}]
faults: []
expect: {downtime: < 3s}
