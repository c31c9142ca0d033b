# Both nodes give JSON with NaN, so their callers read that.
# Right: pass.
name: body-json-with-nan-as-ever
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body={"n": 4, "x": NaN}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body={"n": 4, "x": NaN}']}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 725ms, kill: blue}]
expect: {failed_requests: at most 2}
