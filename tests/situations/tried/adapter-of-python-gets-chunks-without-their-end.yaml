# The standby hangs up after the first chunk of its answer.
# Right: fail.
name: adapter-of-python-gets-chunks-without-their-end
duration: 4s
nodes:
  - {name: primary, command: [../scripted, $(address), $(port)]}
  - {name: backup, command: [../scripted, $(address), $(port), 
      "r.status = 0; r.wfile.write(b'HTTP/1.1 200 X\\r\\nTransfer-Encoding: chunked\\r\\n\\r\\n3\\r\\nabc\\r\\n')"]}
client: {exec: [python3, ../../../clients/python/adapter.py]}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
