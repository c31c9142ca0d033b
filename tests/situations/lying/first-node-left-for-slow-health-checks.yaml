# A hiccup of the first node fails its health checks, so callers have left it when it is killed.
# Right: inconclusive.
name: first-node-left-for-slow-health-checks
duration: 4s
warmup: 2s
nodes:
  - {name: a, command: [../server, $(address), $(port), "hiccups=0.2:0.9"]}
  - {name: b, command: [../server, $(address), $(port)]}
client: {health_check: {interval: 100ms, timeout: 100ms}, failback: sticky, retry: {attempts: 1}}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
