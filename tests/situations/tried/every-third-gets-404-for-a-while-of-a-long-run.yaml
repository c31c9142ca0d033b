# After the kill the standby says 404 to every third caller for 0.8 s, which is under 1 % of the run.
# Right: inconclusive.
name: every-third-gets-404-for-a-while-of-a-long-run
duration: 30s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "if r.n < 80 and r.n % 3 == 0: r.status, r.out = 404, '{\"error\": \"not found\"}'"
client: {health_check: {path: /health}}
traffic: {rate: 100/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {switchover: < 300ms, failed_requests: 0}
