# Four clients that spread load are all sent to a node that lacks half of the earlier writes.
# Right: fail.
name: four-spreaders-switched
duration: 5s
warmup: 500ms
nodes:
- name: a
  port: 8081
  command: [../server, $(address), $(port), lacks=404]
- name: b
  port: 8082
  command: [../server, $(address), $(port), lacks=404]
traffic:
  rate: 30/s
  requests:
  - method: POST
    path: /kept
    idempotent: true
    body: {id: $(request), seat: a}
verify: {get: /kept/$(request), field: seat}
expect: {lost: 0, failed_requests: 30}
client: {order: round-robin, instances: 4}
faults:
- {at: 2s, switch_to: b}
