# Green is back and lacks only its search. All other callers are served there at once.
# Right: pass.
name: dark-for-the-search-alone
duration: 14s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port)]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), indexes=7]}
client: {health_check: none}
traffic: {rate: 30/s, requests: [{path: /search}, {path: /items, weight: 20}]}
faults: [{at: 100ms, restart: green}, {at: 5s, kill: blue}]
expect: {worst_latency: < 1s, failed_requests: 0, success_ratio: 80%, outage: < 9s}
