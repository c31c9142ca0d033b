# Writes were answered `{}`. Green may only read, and says so with the same status.
# Right: inconclusive.
name: writes-answered-with-an-error-for-nothing
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", takes=200, "says={}"]}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", takes=200, keeps=no, 'says={"error":"read-only"}']}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)"}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
