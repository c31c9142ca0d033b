# The standby has taken over, and serves new connections through a reload and a brief freeze.
# Right: pass.
name: newcomers-served-after-a-failover
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /}]}
faults:
  - {at: 525ms, kill: blue}
  - {at: 2s, run: [curl, -s, "http://127.0.0.1:8081/reload"], settle: 1s, within: 8s, inside: true}
  - {at: 3500ms, for: 200ms, pause: green}
expect: {failed_requests: 0}
