# Both nodes answer with one string, in which any letter and bracket may stand.
# Right: pass.
name: body-that-is-one-string-of-json
duration: 1s
warmup: 1s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body="12345"']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body="green {"']}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 215ms, kill: blue}]
expect: {failed_requests: 0}
