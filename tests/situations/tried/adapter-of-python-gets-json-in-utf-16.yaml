# The standby sends its JSON in UTF-16.
# Right: inconclusive.
name: adapter-of-python-gets-json-in-utf-16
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
      - "r.serve(); r.out = r.out.encode('utf-16-le').decode('latin-1')"
client: {exec: [python3, ../../../clients/python/adapter.py]}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
