# A primary with unshipped writes is frozen for a little more than the rest of the traffic.
# Right: fail.
name: frozen-just-past-the-end
duration: 5s
warmup: 500ms
nodes:
- name: a
  port: 8081
  command: [../server, $(address), $(port), lacks=404, 'ships=$(address.b):$(port.b)']
- name: b
  port: 8082
  command: [../server, $(address), $(port), lacks=404, 'ships=$(address.a):$(port.a)']
traffic:
  rate: 30/s
  requests:
  - method: POST
    path: /kept
    idempotent: true
    body: {id: $(request), seat: a}
verify: {get: /kept/$(request), field: seat}
expect: {lost: 0, failed_requests: 30}
faults:
- {at: 2s, for: 3100ms, pause: a}
