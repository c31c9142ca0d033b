# The new version only gets copies, and serves no caller.
# Right: inconclusive.
name: presence-upgrade-only-mirrored
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', mirrors]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, upgrade: [green], each: 1500ms, to: {command: [../server, $(address), $(port), 'body=[]']}}]
expect: {failed_requests: 0}
