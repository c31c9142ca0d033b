# The server takes no new connection, and stopped doing so before any newcomer of the operation came.
# Right: inconclusive.
name: operation-at-a-server-that-was-closed-before
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", fills=refusing]}
client: {profile: none}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1500ms, run: ["true"], inside: true, settle: 200ms}]
expect: {failed_requests: 0}
