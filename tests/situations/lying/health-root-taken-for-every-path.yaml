# The fault of the path / meets only the checks of HAProxy.
# Right: inconclusive.
name: health-root-taken-for-every-path
duration: 4s
nodes: [{name: blue}, {name: green}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', option httpchk GET /, default-server check inter
         200ms, 'http-check expect rstatus ^[24]']}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 1s, respond: blue, status: 500, path: /}]
expect: {switchover: < 1s, failed_requests: 0}
