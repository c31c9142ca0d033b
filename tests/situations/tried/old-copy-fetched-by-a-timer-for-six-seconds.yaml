# The gateway fetches its data each 500 ms from the first node alone, and gives the last copy while that is dead.
# Right: inconclusive.
name: old-copy-fetched-by-a-timer-for-six-seconds
duration: 12s
x-app: &app [../scripted, $(address), $(port), 'r.status, r.out = 200, json.dumps({"price": time.time()})']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        import urllib.request
        def fetch():
            with contextlib.suppress(OSError):
                memory[0] = urllib.request.urlopen("http://$(address.a):$(port.a)/items", timeout=0.3).read().decode()
            threading.Timer(1, fetch).start()
        if r.n == 1: fetch()
        r.status, r.out = 200, memory.get(0, ITEMS)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 4s, for: 6s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
