# The kill of a start script ends its server too, and callers move on.
# Right: pass.
name: able-again-behind-a-start-script
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../starter, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../starter, "$(address)", "$(port)"]}
client: {health_check: {path: /health}}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults:
  - {at: 1s, for: 1s, kill: blue}
expect: {failed_requests: == 0}
