# A node comes back cold, and 28 callers wait 1.4 s, which is below 'slow' and far above 'worst_latency'.
# Right: inconclusive.
name: cold-return-below-slow-keeps-many-waiting
duration: 8s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        memory.setdefault("cold", os.path.exists("$(dir)/was")); open("$(dir)/was", "w")
      - >-
        if memory["cold"] and 10 < r.n < 39: sleep(1.4)
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
services:
  - name: haproxy
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b) backup",
      timeout server 5s, default-server check inter 50ms fall 1 rise 1]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /}]}
faults: [{at: 1s, for: 1s, kill: a}]
expect: {worst_latency: < 700ms, failed_requests: at most 2}
