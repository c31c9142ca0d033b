# The standby is back, and HAProxy never asks it.
# Right: fail.
name: dark-back-and-never-asked
duration: 6s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', use-server first if TRUE, retries 0]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, for: 3s, kill: blue}, {at: 1s, for: 300ms, kill: green}]
expect: {failed_requests: 0, unavoidable: 100}
