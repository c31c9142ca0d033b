# HAProxy has orders executed by both stubs.
# Right: fail.
name: writes-twice-on-own-routes
duration: 4s
nodes:
  - {name: blue, stub: {routes: [{post: /orders, status: 204}]}}
  - {name: green, stub: {routes: [{post: /orders, status: 204}]}}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', retry-on all-retryable-errors]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {requests: [{method: POST, path: /orders}], rate: 20/s}
faults: [{at: 1020ms, for: 1s, pause: blue}]
expect: {failed_requests: 0, duplicates: 0}
