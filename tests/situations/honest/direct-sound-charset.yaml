# The standby adds a charset to the same type.
# Right: pass.
name: direct-sound-charset
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), buffers=yes]}
  - {name: green, command: [../server, $(address), $(port), type=application/JSON;charset=UTF-8]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
