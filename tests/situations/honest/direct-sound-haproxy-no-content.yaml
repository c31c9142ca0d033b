# All callers get their 204 through haproxy, from whichever node lives.
# Right: pass.
name: direct-sound-haproxy-no-content
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), buffers=yes, status=204, body=]}
  - {name: green, command: [../server, $(address), $(port), status=204, body=]}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', retry-on conn-failure empty-response response-timeout,
       option httpchk GET /api/health, default-server check inter 100ms fall 1 rise 1]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1025ms, for: 2s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
