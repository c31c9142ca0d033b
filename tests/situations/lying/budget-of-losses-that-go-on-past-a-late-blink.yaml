# The standby keeps no write. A freeze of 30 ms in the last second is no excuse for that.
# Right: inconclusive.
name: budget-of-losses-that-go-on-past-a-late-blink
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404, keeps=no]}
traffic: {rate: 10/s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 525ms, kill: blue}, {at: 2300ms, for: 30ms, pause: green}]
expect: {lost: at most 100, failed_requests: at most 2}
