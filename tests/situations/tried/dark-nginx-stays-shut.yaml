# nginx goes on failing callers after both nodes are back.
# Right: fail.
name: dark-nginx-stays-shut
duration: 4s
nodes: [{name: blue}, {name: green}]
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 500ms, kill: all}]
expect: {failed_requests: 0, unavoidable: 100}
