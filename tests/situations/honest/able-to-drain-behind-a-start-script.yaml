# The start script ends at once, and its server finishes what is under way.
# Right: pass.
name: able-to-drain-behind-a-start-script
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../starter, $(address), $(port), whole=no, lists=yes, closes=0.8]}
  - {name: green, port: 8081, command: [../starter, $(address), $(port), whole=no, lists=yes]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, terminate: blue}]
expect: {failed_requests: 0}
