# The new version refuses everybody, who go on to the other node; one answer of the old version is passed on late.
# Right: inconclusive.
name: upgrade-vouched-for-by-a-late-answer-of-the-old-version
duration: 5s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        r.ask("$(address.a):$(port.a)") and r.status == 200 or r.ask("$(address.b):$(port.b)")
      - >-
        if r.n == 30: sleep(2.5)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 4s, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 2s,
     to: {command: [../scripted, $(address), $(port), "if 'X-Request-Id' in r.headers: r.status = 404"]}}
expect: {failed_requests: 0}
