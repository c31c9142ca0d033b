# The killed service has heard nothing but bascule's question whether it is ready.
# Right: inconclusive.
name: service-asked-only-for-readiness
duration: 5s
nodes:
  - {name: a, port: 28801,
     command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 28802,
     command: [../server, "$(address)", "$(port)"]}
services:
  - {name: cache, port: 28810,
     command: [../server, "$(address)", "$(port)"], ready: {http: /health}}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, kill: cache}]
expect: {failed_requests: 0, switchover: < 1s}
