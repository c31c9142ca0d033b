# HAProxy never leaves the node, and only waits until it is back.
# Right: fail.
name: direct-haproxy-waits-out-the-kill
duration: 5s
nodes: [{name: blue}, {name: green}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', use-server first if TRUE, no option redispatch,
       retries 10]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 2s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
