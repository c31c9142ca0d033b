# The standby has two lines of NDJSON where there was one.
# Right: pass.
name: body-with-one-more-line-of-json
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", type=text/x-ndjson, "body=[1]"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", type=text/x-ndjson, "body=[1]\n[2]"]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 1}
