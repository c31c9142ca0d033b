# The standby says 404 five times, and then gives only empty lists.
# Right: inconclusive.
name: hollow-answers-behind-a-few-allowed-404s
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = (404, '{\"error\": \"loading\"}') if r.n < 6 else (200, '[]')"
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, answered_4xx: at most 10}
