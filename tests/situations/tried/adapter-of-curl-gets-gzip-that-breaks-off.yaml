# The standby sends half of a compressed answer.
# Right: fail.
name: adapter-of-curl-gets-gzip-that-breaks-off
duration: 4s
nodes:
  - {name: primary, command: [../scripted, $(address), $(port)]}
  - {name: backup, command: [../scripted, $(address), $(port), "import gzip; r.serve()",
      "r.adds = 'Content-Encoding: gzip\\r\\n'; r.out = gzip.compress(r.out.encode())[:35].decode('latin-1')"]}
client: {exec: [../../../clients/curl/adapter]}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
