# The new version fails each caller, whom HAProxy takes to the old one.
# Right: inconclusive.
name: presence-upgrade-always-retried
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', retry-on all-retryable-errors]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {requests: [{path: /items}], rate: 20/s}
faults:
  - {at: 1s, upgrade: [green], each: 1500ms, to: {command: [../server, $(address), $(port), needs=Bascule-Question]}}
expect: {failed_requests: 0}
