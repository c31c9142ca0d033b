# Answers are shorter while a service is frozen, and 2 ms of delay cut none of them.
# Right: pass.
name: body-shorter-without-a-frozen-service-behind-a-delay
duration: 3s
nodes:
  - {name: app, port: 8080, command: [../application, "$(address)", "$(port)", "$(address.db):$(port.db)", copes]}
services:
  - {name: db, port: 8095, command: [../database, "$(address)", "$(port)"]}
client: {health_check: none, attempt_timeout: 3s}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /seats, right: {has: answer}}]}
faults: [{at: 0s, delay: all, by: 2ms}, {at: 1s, for: 1s, pause: db}]
expect: {failed_requests: 0}
