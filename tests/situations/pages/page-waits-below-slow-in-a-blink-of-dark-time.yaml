# All nodes hang for a moment, and a click waits 1.5 s beyond it, below 'slow' and above 'worst_latency'.
# Right: fail.
name: page-waits-below-slow-in-a-blink-of-dark-time
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - >-
        go = async () => { await ask("/api/providers", {signal: AbortSignal.timeout(1700)})
      - >-
        .catch(() => ask("/api/providers")); show("Done"); };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, for: 600ms, hang: all}]
expect: {worst_latency: < 700ms}
