# The standby compresses its answers twice and says so once.
# Right: inconclusive.
name: adapter-of-python-unpacks-what-was-packed-twice
duration: 4s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.serve()"
      - "import gzip; r.adds = 'Content-Encoding: gzip\\r\\n'"
      - "r.out = gzip.compress(r.out.encode('latin-1')).decode('latin-1')"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.serve()"
      - "import gzip; r.adds = 'Content-Encoding: gzip\\r\\n'"
      - "r.out = gzip.compress(r.out.encode('latin-1')).decode('latin-1')"
      - "r.out = gzip.compress(r.out.encode('latin-1')).decode('latin-1')"
client: {exec: [python3, ../../../clients/python/adapter.py]}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
