# HAProxy only connects, so nobody sees that the node is unhealthy.
# Right: inconclusive.
name: health-tcp-checks-miss-unhealthy
duration: 4s
nodes: [{name: blue}, {name: green}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', default-server check inter 100ms]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 1s, unhealthy: blue}]
expect: {switchover: < 1s, failed_requests: 0}
