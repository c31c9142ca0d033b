# A gateway renews its prices in the background at one node alone, and gives old ones for six seconds.
# Right: inconclusive.
name: old-copy-whose-refresh-in-the-background-has-no-number
duration: 12s
x-app: &app [../scripted, $(address), $(port), 'r.status, r.out = 200, json.dumps({"price": time.time()})']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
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
        import urllib.request
        def renew():
            with contextlib.suppress(OSError):
                memory["copy"] = urllib.request.urlopen(f"http://{nodes[0]}/prices", timeout=0.3).read().decode()
        if r.path == "/prices":
            if "copy" not in memory: renew()
            if time.time() > memory.get("due", 0):
                memory["due"] = time.time() + 1
                threading.Thread(target=renew).start()
            r.status, r.out = 200, memory["copy"]
            if time.time() - json.loads(r.out)["price"] > 2: print("HURT", flush=True)
traffic: {rate: 30/s, requests: [{path: /prices}, {path: /me}]}
faults: [{at: 4s, for: 6s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
