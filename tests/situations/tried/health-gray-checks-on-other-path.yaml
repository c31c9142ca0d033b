# HAProxy checks another path, so the node is not gray to it.
# Right: inconclusive.
name: health-gray-checks-on-other-path
duration: 4s
nodes: [{name: blue}, {name: green}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', option httpchk GET /api/raft/status, default-server
         check inter 100ms fall 1]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 1s, gray: blue}]
expect: {switchover: < 1s, failed_requests: 5}
