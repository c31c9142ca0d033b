# The standby labels its plain bodies as gzip, for which nobody has asked.
# Right: inconclusive.
name: body-called-compressed-unasked
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "adds=Content-Encoding:gzip"]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
