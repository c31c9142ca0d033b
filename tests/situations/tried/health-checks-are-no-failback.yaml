# Only checks return to the node, on the path of callers.
# Right: fail.
name: health-checks-are-no-failback
duration: 5s
nodes: [{name: blue}, {name: green}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', option httpchk GET /api/raft/status, default-server
         check inter 100ms fall 1 rise 500, retry-on all-retryable-errors]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 1s, kill: blue}]
expect: {failed_requests: 0, failback: < 1s}
