# The database dies before the first write, and stands behind a spare in the list of targets.
# Right: inconclusive.
name: writes-none-before-a-spare-and-a-service-die
warmup: 0s
duration: 3s
nodes:
  - {name: app, port: 8080, command: [../balancer, "$(address)", "$(port)", "127.0.0.1:8091", "127.0.0.1:8092"]}
  - {name: spare, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
services:
  - {name: first, command: [../server, 127.0.0.1, "8091", lacks=404]}
  - {name: second, port: 8092, command: [../server, "$(address)", "$(port)", lacks=404]}
traffic: {rate: 10/s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 0s, kill: [spare, first]}]
expect: {lost: 0, failed_requests: at most 2}
