# The start script ends at once, and its server only when it is killed.
# Right: pass.
name: able-again-after-a-child-that-will-not-end
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../starter, $(address), $(port), drains=60], stop: {within: 500ms}}
  - {name: green, port: 8081, command: [../starter, $(address), $(port)]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, restart: blue}]
expect: {failed_requests: 0}
