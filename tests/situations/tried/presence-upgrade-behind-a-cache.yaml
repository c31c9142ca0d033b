# nginx answers every caller from its cache, so none meets the new version.
# Right: inconclusive.
name: presence-upgrade-behind-a-cache
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', proxy_cache answers, proxy_cache_valid 1m]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, upgrade: all, each: 1500ms, to: {command: [../server, $(address), $(port), 'body=[1]']}}]
expect: {failed_requests: 0}
