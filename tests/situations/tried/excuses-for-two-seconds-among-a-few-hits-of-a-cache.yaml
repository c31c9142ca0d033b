# One read in five is a hit of a cache, and for 2 s after the kill each gets an excuse.
# Right: inconclusive.
name: excuses-for-two-seconds-among-a-few-hits-of-a-cache
duration: 25s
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
        if r.n % 5 == 0:
            r.status = 200
        elif not r.ask(nodes[0]):
            if time.time() - memory.setdefault('at', time.time()) < 2:
                r.status, r.out = 200, '{"items": [], "error": "please try again later"}'
            else:
                r.ask(nodes[1])
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults: [{at: 5s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2}
