# The standby hangs from the last second on, in a run whose first node died at 0 s.
# Right: inconclusive.
name: page-is-frozen-just-before-the-end-after-a-cold-start
duration: 6s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await ask('/api/providers', {signal: null}); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
warmup: 0s
faults: [{at: 0s, for: 3s, kill: primary}, {at: 4800ms, pause: current}]
expect: {page_well: 100%, page_wait: < 2s}
