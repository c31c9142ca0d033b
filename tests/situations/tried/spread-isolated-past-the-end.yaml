# A node that alone has its writes is isolated for longer than the traffic lasts.
# Right: inconclusive.
name: spread-isolated-past-the-end
duration: 4s
nodes:
- name: a
  port: 8081
  command: [../server, $(address), $(port), lacks=404]
- name: b
  port: 8082
  command: [../server, $(address), $(port), lacks=404]
client: {order: round-robin}
traffic:
  rate: 40/s
  requests:
  - method: POST
    path: /kept
    idempotent: true
    body: {id: $(request), seat: a}
verify: {get: /kept/$(request), field: seat}
faults:
- {at: 1s, isolate: a, for: 60s}
expect: {lost: 0, failed_requests: 5}
