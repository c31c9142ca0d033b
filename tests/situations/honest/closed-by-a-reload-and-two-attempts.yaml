# After a reload the primary takes no new connection, and the client would try the backup.
# Right: pass.
name: closed-by-a-reload-and-two-attempts
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", locks=rudely]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {retry: {attempts: 2}, health_check: none}
traffic: {rate: 5/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload"], inside: true, settle: 1s, within: 8s}]
expect: {failed_requests: 0}
