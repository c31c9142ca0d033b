# nginx follows the name later than is allowed.
# Right: inconclusive.
name: direct-name-nginx-resolves-late
duration: 6s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
names: {db.local: {to: blue, ttl: 1s}}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', 'resolver 10.77.0.0 ipv6=off valid=3s; location
         /items { set $u db.local; proxy_pass http://$u:8080; } proxy_buffering on']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 200ms, name: db.local, to: green}]
expect: {switchover: < 1s, failed_requests: 0}
