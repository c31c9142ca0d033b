# HAProxy answers 200 by itself once one of its TLS stubs is down.
# Right: inconclusive.
name: direct-tls-stubs-haproxy-excuses
duration: 4s
nodes: [{name: blue, stub: {tls: true}}, {name: green, stub: {tls: true}}]
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', default-server ssl verify none check inter 100ms
         fall 1, 'http-request return status 200 content-type application/json string
         "sorry sorry sorry sorry sorry sorry sorry sorry sorry sorry sorry sorry " if
         { nbsrv lt 2 }']}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
