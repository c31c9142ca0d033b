# A node that ships writes late is frozen for longer than the traffic lasts.
# Right: fail.
name: shipper-frozen-past-the-end
duration: 4s
nodes:
- name: a
  port: 8081
  command: [../server, $(address), $(port), lacks=404, 'ships=127.0.0.1:$(port.b)']
- name: b
  port: 8082
  command: [../server, $(address), $(port), lacks=404]
client: {failback: sticky}
traffic:
  rate: 40/s
  requests:
  - method: POST
    path: /kept
    idempotent: true
    body: {id: $(request), seat: a}
verify: {get: /kept/$(request), field: seat}
faults:
- {at: 1s, pause: a, for: 60s}
expect: {lost: 0, failed_requests: 5}
