# The standby answers with 500, and the client tells its callers of success.
# Right: inconclusive.
name: client-tells-200-for-errors
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", takes=500]}
client: {exec: [../../clients/echo, --bad=all-200]}
traffic: {rate: 20/s, slow: 2s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a},
  idempotent: true}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
