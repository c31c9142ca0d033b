# Right answers hold a list of items, and those of the second node do, too.
# Right: pass.
name: body-that-holds-what-it-should
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)",
               'body={"items": [1], "note": "from the other side of the world"}']}
client: {health_check: {path: /health}}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items, right: {has: items, field: items}}]}
faults:
  - {at: 1s, for: 2s, kill: blue}
expect: {switchover: < 1s, failed_requests: == 0}
