# blue sends all callers to the leader, whose answers are 10 ms late.
# Right: pass.
name: redirect-to-a-leader-that-is-a-little-late
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", status=307,
     "location=http://127.0.0.1:8081{path}"]}
  - {name: green, port: 8081}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 500ms, slow: green, by: 10ms}]
expect: {failed_requests: 0}
