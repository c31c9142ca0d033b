# Only checks go to the node that is delayed.
# Right: inconclusive.
name: health-delay-hits-only-checks
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', option httpchk GET /items, default-server check
         inter 100ms, use-server first if TRUE]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, delay: green, by: 1s}]
expect: {switchover: < 1s, failed_requests: 0}
