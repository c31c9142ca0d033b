# Callers with a copy get 304 from either node.
# Right: pass.
name: status-304-is-right
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=304]}
  - {name: green, command: [../server, $(address), $(port), status=304]}
traffic: {requests: [{path: /items, right: 304, headers: {If-None-Match: x}}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
