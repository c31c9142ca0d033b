# The down phase of a flap keeps a primary with unshipped writes frozen beyond the traffic.
# Right: fail.
name: flap-frozen-past-the-end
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
- {at: 2s, for: 5s, flap: a, every: 5s, down: 4s, how: pause}
