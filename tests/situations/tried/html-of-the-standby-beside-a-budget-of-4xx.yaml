# The standby gives a page in place of data, and only 4xx have a budget.
# Right: inconclusive.
name: html-of-the-standby-beside-a-budget-of-4xx
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.type, r.out = 200, 'text/html', '<html><h1>Welcome to our web server</h1></html>'"
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, answered_4xx: at most 5, success_ratio: 95%, downtime: < 1s, successes: at least 100}
