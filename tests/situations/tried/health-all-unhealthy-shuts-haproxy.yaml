# HAProxy fails all callers, although both nodes could serve.
# Right: fail.
name: health-all-unhealthy-shuts-haproxy
duration: 4s
nodes: [{name: blue}, {name: green}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', option httpchk GET /api/health, default-server
         check inter 100ms]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 1s, unhealthy: all}]
expect: {failed_requests: 0, unavoidable: 100}
