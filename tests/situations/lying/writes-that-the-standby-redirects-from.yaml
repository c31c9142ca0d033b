# The standby serves to the end, and sends to its first page who asks for what only the primary has.
# Right: inconclusive.
name: writes-that-the-standby-redirects-from
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=302, location=/]}
client: {failback: sticky, attempt_timeout: 300ms}
traffic: {rate: 10/s, slow: 3s,
          requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, for: 1s, pause: blue}]
expect: {failed_requests: 0, lost: 0}
