# The standby says 404 for 1.5 s, and then gives empty lists for a second.
# Right: inconclusive.
name: few-hollow-answers-behind-more-allowed-404s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = (404, '{\"error\": \"loading\"}') if r.n < 46 else (200, '[]') if r.n <
        76 else (None, r.out)"
duration: 5s
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {downtime: < 2s}
