# The gateway covers each failure with its last answer, for whomever: in one hiccup, and since the kill.
# Right: inconclusive.
name: answer-of-another-user-after-a-hiccup-had-brought-one
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        sleep(0.4 * (25 < r.n < 45))
        r.status, r.out = 200, json.dumps({'user': r.headers['Cookie']})
  - {name: b, command: [../scripted, $(address), $(port)]}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - |
        if r.ask(nodes[0], 0.3):
            memory['last'] = r.out
        r.status, r.type, r.out = 200, 'application/json', memory['last']
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
  slow: 2s
  requests:
    - {path: /me, headers: {Cookie: ann}, right: {field: user}}
    - {path: /me, headers: {Cookie: bob}, right: {field: user}}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
