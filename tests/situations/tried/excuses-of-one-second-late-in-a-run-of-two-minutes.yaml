# Two seconds after the kill the gateway gives its old copy for 1 s, which is under 1 % of the run.
# Right: inconclusive.
name: excuses-of-one-second-late-in-a-run-of-two-minutes
duration: 130s
nodes:
  - name: a
    command: &clock
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, json.dumps({'now': '%.3f' % time.time()})"
  - {name: b, command: *clock}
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
        if not 100 <= r.n < 120:
            r.serve()
            memory['copy'] = r.out
        r.status, r.out = 200, memory['copy']
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 500ms}
