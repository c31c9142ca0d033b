# Green is back and lacks only its search. Few callers wait for blue, and even they need not.
# Right: inconclusive.
name: dark-that-excuses-few-callers
duration: 8s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port)]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), indexes=5]}
client: {health_check: none, attempt_timeout: 550ms, eject_after: 1, eject_for: 20s}
traffic: {rate: 4/s, requests: [{path: /search}, {path: /items, weight: 20}]}
faults: [{at: 300ms, restart: green}, {at: 2s, pause: blue}]
expect: {worst_latency: < 400ms, failed_requests: 0, success_ratio: 80%, outage: < 5s}
