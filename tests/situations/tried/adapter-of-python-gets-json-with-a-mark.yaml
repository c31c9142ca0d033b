# The standby puts a byte-order mark before its JSON.
# Right: inconclusive.
name: adapter-of-python-gets-json-with-a-mark
duration: 4s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.serve()"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.serve(); r.out = '\\xef\\xbb\\xbf' + r.out"
client: {exec: [python3, ../../../clients/python/adapter.py]}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
