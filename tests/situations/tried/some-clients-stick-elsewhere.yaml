# A short reset leaves some of eight sticky clients on a node that lacks the writes of the others.
# Right: fail.
name: some-clients-stick-elsewhere
duration: 5s
warmup: 500ms
nodes:
- name: a
  port: 8081
  command: [../server, $(address), $(port), lacks=404]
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
client: {instances: 8, failback: sticky}
faults:
- {at: 2s, for: 150ms, reset: a}
