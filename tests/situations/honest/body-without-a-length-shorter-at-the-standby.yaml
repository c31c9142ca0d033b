# The standby always says less, and neither node tells a length.
# Right: pass.
name: body-without-a-length-shorter-at-the-standby
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), whole=at-once, "body=hello from the primary"]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), whole=at-once, "body=hello from b"]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1025ms, kill: blue}]
expect: {failed_requests: at most 2}
