# The standby gives a line end in place of a short text.
# Right: inconclusive.
name: standby-answers-only-a-line-end
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.type, r.out = 200, 'text/plain', '1742\\n'"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.type, r.out = 200, 'text/plain', '\\n'"
traffic: {rate: 30/s, requests: [{path: /count}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
