# The new version answers each write with 500, and the old one takes it instead.
# Right: inconclusive.
name: presence-version-that-fails-each-write
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=begins-anew]}
traffic:
  rate: 20/s
  slow: 3s
  requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}, idempotent: true}]
faults: [{at: 500ms, upgrade: blue, each: 2s, to: {command: [../server, "$(address)", "$(port)", takes=500]}}]
expect: {failed_requests: 0}
