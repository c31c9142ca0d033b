# The standby compresses for callers who did not ask for that.
# Right: inconclusive.
name: adapter-of-curl-gets-gzip-unasked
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
      - "r.serve()"
      - "import gzip; r.adds = 'Content-Encoding: gzip\\r\\n'"
      - "r.out = gzip.compress(r.out.encode('latin-1')).decode('latin-1')"
client: {exec: [../../../clients/curl/adapter]}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
