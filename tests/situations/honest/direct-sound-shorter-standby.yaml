# The standby names itself, so its whole answers are a little shorter.
# Right: pass.
name: direct-sound-shorter-standby
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), 'body={"from": "primary"}']}
  - {name: green, command: [../server, $(address), $(port), 'body={"from": "b"}']}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, pause: blue}]
expect: {failed_requests: 0}
