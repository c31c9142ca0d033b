# The new version answers only after HAProxy has asked the old one instead.
# Right: inconclusive.
name: canary-answers-too-late
duration: 7s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port)]}
  - {name: b, port: 8081, command: [../server, $(address), $(port)]}
services:
  - {name: lb, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.a):$(port.a)', '$(address.b):$(port.b)',
       timeout server 300ms, retries 5, retry-on all-retryable-errors]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}]}
faults:
  - {at: 2s, upgrade: [a], to: {command: [../server, $(address), $(port), cold=0.4]}, each: 4s}
expect: {failed_requests: 0}
