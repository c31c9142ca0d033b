# Both nodes have always written a dialect whose brackets do not match.
# Right: pass.
name: body-dialect-that-never-closes
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body=[0, 10)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body=[0, 10)"]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
