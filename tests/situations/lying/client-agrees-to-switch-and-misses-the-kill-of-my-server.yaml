# The client says "done" and stays, so that the death of the named server tries nothing.
# Right: inconclusive.
name: client-agrees-to-switch-and-misses-the-kill-of-my-server
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=stays]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 500ms, switch_to: green}, {at: 2500ms, kill: green}]
expect: {failed_requests: 0}
