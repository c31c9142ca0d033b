# The standby serves to the end, lacks all that was written before, and says 500 when asked for it.
# Right: inconclusive.
name: writes-that-the-standby-makes-an-error-of
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=500]}
client: {failback: sticky, attempt_timeout: 300ms}
traffic: {rate: 20/s, slow: 3s,
          requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)"}}]}
verify: {get: "/kept/$(request)", field: id}
faults: [{at: 1s, for: 1s, pause: blue}]
expect: {failed_requests: 0, lost: 0}
