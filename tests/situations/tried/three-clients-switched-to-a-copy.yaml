# Three clients are sent to a node that gets every write a little later.
# Right: pass.
name: three-clients-switched-to-a-copy
duration: 4s
nodes:
- name: a
  port: 8081
  command: [../server, $(address), $(port), lacks=404, 'ships=127.0.0.1:$(port.b)']
- name: b
  port: 8082
  command: [../server, $(address), $(port), lacks=404]
client: {instances: 3}
traffic:
  rate: 40/s
  requests:
  - method: POST
    path: /kept
    idempotent: true
    body: {id: $(request), seat: a}
verify: {get: /kept/$(request), field: seat}
faults:
- {at: 1s, switch_to: b}
expect: {lost: 0, failed_requests: 5}
