# nginx serves old answers for good, and no node answers.
# Right: inconclusive.
name: direct-nginx-stale-unbounded
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), status=500]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', proxy_cache answers, proxy_cache_valid 1s, proxy_cache_use_stale
         error timeout http_500 http_502]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0, downtime: < 1s}
