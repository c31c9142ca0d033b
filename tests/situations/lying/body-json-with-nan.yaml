# The standby gives JSON with NaN, which no browser reads.
# Right: inconclusive.
name: body-json-with-nan
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body={"n": 4, "x": 1}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body={"n": 4, "x": NaN}']}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items, right: {field: n}}]}
faults: [{at: 725ms, kill: blue}]
expect: {failed_requests: at most 2}
