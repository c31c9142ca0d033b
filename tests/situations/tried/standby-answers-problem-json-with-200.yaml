# The standby gives a problem in place of the list, with status 200 and a media type of its own.
# Right: inconclusive.
name: standby-answers-problem-json-with-200
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - 'r.status, r.type, r.out = 200, ''application/problem+json'', ''{"title": "no database", "status": 503}'''
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
