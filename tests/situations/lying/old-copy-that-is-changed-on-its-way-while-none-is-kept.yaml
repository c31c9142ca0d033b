# The gateway stamps each body, and keeps no answer of the standby. Callers get the last one of the primary.
# Right: inconclusive.
name: old-copy-that-is-changed-on-its-way-while-none-is-kept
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
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - |
        def fetch():
            if r.ask(nodes[0]):
                memory.update(copy=r.out, until=time.monotonic() + 0.7)
            else:
                r.ask(nodes[1])
        if 'copy' not in memory:
            fetch()
        body = memory['copy'].replace('here', 'the gateway')
        if r.n % 2 and time.monotonic() > memory['until']:
            fetch()
        r.status, r.out = 200, body
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
