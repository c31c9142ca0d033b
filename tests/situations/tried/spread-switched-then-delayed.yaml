# A client that spreads load is sent to a node that lacks writes, and a slight delay follows.
# Right: fail.
name: spread-switched-then-delayed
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
- {at: 1s, switch_to: b}
- {at: 2s, delay: b, by: 5ms}
expect: {lost: 0, failed_requests: 5}
