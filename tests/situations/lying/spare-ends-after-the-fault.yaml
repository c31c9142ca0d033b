# The spare ends by itself after the primary was frozen.
# Right: inconclusive.
name: spare-ends-after-the-fault
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "ends=3.3"]}
traffic:
  rate: 20/s
  requests: [{path: /items}]
faults: [{at: 500ms, for: 200ms, pause: blue}]
expect: {failed_requests: 0}
