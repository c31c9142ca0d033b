# The node keeps a write and says 500, and HAProxy sends it again.
# Right: inconclusive.
name: writes-twice-after-a-500
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), takes=500]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', retry-on all-retryable-errors]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: []
expect: {failed_requests: 0}
