# The backup redirects writes to the dead primary.
# Right: fail.
name: backup-redirects-writes-to-the-dead
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - name: green
    port: 8081
    command: [../server, "$(address)", "$(port)", "takes=307", "location=http://127.0.0.1:8080/kept"]
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: "$(request)"}, idempotent: true, right: [201, 307]}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
