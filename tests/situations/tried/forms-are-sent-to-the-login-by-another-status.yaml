# The primary says 303 to a form, the standby 302 to its login, and right names only 303 and 302.
# Right: fail.
name: forms-are-sent-to-the-login-by-another-status
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.adds = 303, 'Location: /done\\r\\n'"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.adds = 302, 'Location: /login\\r\\n'"
traffic: {rate: 30/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}, right: 303}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 2}
