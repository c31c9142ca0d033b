# The operator moves the client away from a server that keeps no log. It says "done", and stays.
# Right: inconclusive.
name: client-agrees-to-switch-and-stays-with-my-server
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=stays]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 500ms, switch_to: green}]
expect: {failed_requests: 0}
