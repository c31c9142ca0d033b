# What only the primary had is gone, and the standby keeps all since.
# Right: pass.
name: writes-lost-with-the-primary-within-a-budget
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
traffic: {rate: 10/s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 525ms, kill: blue}]
expect: {lost: at most 100, failed_requests: at most 2}
