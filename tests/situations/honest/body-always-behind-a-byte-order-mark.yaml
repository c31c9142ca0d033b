# Both nodes put a byte-order mark before their JSON, so callers are used to it.
# Right: pass.
name: body-always-behind-a-byte-order-mark
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), "body=\uFEFF[1]"]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), "body=\uFEFF[1]"]}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
