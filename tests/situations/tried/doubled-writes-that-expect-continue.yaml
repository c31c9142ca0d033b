# Writes that expect 100 Continue are executed twice.
# Right: inconclusive.
name: doubled-writes-that-expect-continue
duration: 4s
nodes:
- name: a
  command: [../server, $(address), $(port)]
- name: b
  command: [../server, $(address), $(port)]
services:
- name: lb
  port: 8090
  command: [../nginx, $(dir), $(port), '$(address.a):$(port.a)', '$(address.b):$(port.b)', proxy_next_upstream
      error timeout non_idempotent]
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests:
  - method: POST
    path: /x
    body: {id: $(request), seat: a}
    headers: {Expect: 100-continue}
faults:
- {at: 1s, for: 2s, pause: a}
expect: {failed_requests: 0}
