# The standby gives its first two callers a page for people, and few callers come.
# Right: inconclusive.
name: body-page-for-a-moment
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", blinks=2]}
traffic: {rate: 2/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: == 0}
