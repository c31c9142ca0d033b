# HAProxy resets its connection to a frozen node and repeats the write, which that node executes too.
# Right: fail.
name: writes-twice-over-a-connection-that-haproxy-resets
duration: 4s
nodes: [{name: blue, stub: {tls: true}}, {name: green, stub: {tls: true}}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', default-server ssl verify none, retry-on all-retryable-errors]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {requests: [{method: POST, path: /api/reservations, body: {seat: $(request)}}], rate: 20/s}
faults: [{at: 1020ms, for: 1s, pause: blue}]
expect: {failed_requests: 0, duplicates: 0}
