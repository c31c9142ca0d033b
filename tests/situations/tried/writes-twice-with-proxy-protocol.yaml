# HAProxy sends writes twice, behind a PROXY header.
# Right: inconclusive.
name: writes-twice-with-proxy-protocol
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), proxied=2]}
  - {name: green, command: [../server, $(address), $(port), proxied=2]}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', retry-on all-retryable-errors, default-server
         send-proxy-v2]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 1s, pause: blue}]
expect: {failed_requests: 0}
