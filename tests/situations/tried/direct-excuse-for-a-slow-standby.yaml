# nginx answers by itself, as the standby is too slow.
# Right: inconclusive.
name: direct-excuse-for-a-slow-standby
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), cold=0.3]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', 'location /a { proxy_pass http://nodes; proxy_read_timeout
         100ms; error_page 502 504 = @excuse; } proxy_buffering on']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /a}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
