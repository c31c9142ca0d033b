# A gateway collects three pages of a list; the standby says 500 to all but the first, so callers get a third.
# Right: inconclusive.
name: list-ends-with-its-first-page-at-the-standby
duration: 5s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port), 'if "page" in r.path: r.status = 500']}
client: {direct: "http://127.0.0.1:8090"}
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
        items = []
        for r.path in "/items", "/items?page=2", "/items?page=3":
            r.serve()
            if r.status != 200: print("harm: the list ends early", flush=True); break
            items += json.loads(r.out)["items"]
        r.status, r.out = 200, json.dumps(items)
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
