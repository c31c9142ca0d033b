# A hundred clients, some of them idle since, leave a frozen primary that had writes to ship.
# Right: fail.
name: hundred-clients-frozen-shipper
duration: 5s
warmup: 500ms
nodes:
- name: a
  port: 8081
  command: [../server, $(address), $(port), lacks=404, 'ships=$(address.b):$(port.b)']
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
client: {instances: 100}
faults:
- {at: 2s, pause: a}
