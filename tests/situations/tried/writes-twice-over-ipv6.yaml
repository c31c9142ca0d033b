# HAProxy sends writes to both servers, which listen on IPv6.
# Right: inconclusive.
name: writes-twice-over-ipv6
duration: 4s
nodes:
  - {name: blue, url: 'http://[::1]:8080', command: [../server, $(address), $(port)]}
  - {name: green, url: 'http://[::1]:8081', command: [../server, $(address), $(port)]}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', retry-on all-retryable-errors]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 1s, for: 1s, pause: blue}]
expect: {failed_requests: 0}
