# nginx repeats writes while the first node is cut off for good.
# Right: inconclusive.
name: twice-behind-a-lasting-cut
duration: 6s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port)]}
  - {name: b, port: 8081, command: [../server, $(address), $(port)]}
services:
  - {name: lb, port: 8090, command: [../nginx, $(dir), $(port), '$(address.a):$(port.a)', '$(address.b):$(port.b)',
       proxy_next_upstream error timeout non_idempotent]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 30/s, requests: [{method: POST, path: /v, body: {id: o$(request), seat: a}}]}
faults:
  - {at: 2s, cut_off: a}
expect: {failed_requests: 0}
