# The standby announces more bytes than it sends.
# Right: fail.
name: adapter-of-curl-gets-an-answer-shorter-than-its-length
duration: 4s
nodes:
  - {name: primary, command: [../scripted, $(address), $(port)]}
  - {name: backup, command: [../scripted, $(address), $(port), 
      "r.status = 0; r.wfile.write(b'HTTP/1.1 200 X\\r\\nContent-Length: 99\\r\\n\\r\\n' + ITEMS.encode())"]}
client: {exec: [../../../clients/curl/adapter]}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
