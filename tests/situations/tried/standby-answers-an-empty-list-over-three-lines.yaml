# The standby gives an empty list with blanks and line ends in it.
# Right: inconclusive.
name: standby-answers-an-empty-list-over-three-lines
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, '[\\n  \"tea\"\\n]\\n'"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, '[\\n\\n]\\n'"
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
