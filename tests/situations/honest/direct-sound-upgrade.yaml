# HAProxy takes callers through an upgrade and back without an error.
# Right: pass.
name: direct-sound-upgrade
duration: 13s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', retry-on conn-failure empty-response response-timeout,
       option httpchk GET /api/health, default-server check inter 100ms fall 1 rise 1]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {requests: [{path: /items}], rate: 20/s}
faults:
  - {at: 500ms, upgrade: [blue], each: 6s, back: true, to: {command: [../server, $(address), $(port), lacks=404]}}
expect: {failed_requests: 0}
