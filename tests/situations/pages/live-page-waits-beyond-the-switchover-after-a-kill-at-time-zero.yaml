# The figure stands still for 1.5 s again and again since the kill at 0 s.
# Right: inconclusive.
name: live-page-waits-beyond-the-switchover-after-a-kill-at-time-zero
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - r.adds = 'Access-Control-Allow-Origin:*\r\n'
      - "pass"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - r.adds = 'Access-Control-Allow-Origin:*\r\n'
      - "r.n % 8 or sleep(1.5)"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "(async () => { for (;;) { await ask('/items', {signal: null}); show(Date.now()); await sleep(200); } })();"
client: {page: {changes: '#out', every: 200ms, not: role=alert}}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 1s, page_well: 100%}
