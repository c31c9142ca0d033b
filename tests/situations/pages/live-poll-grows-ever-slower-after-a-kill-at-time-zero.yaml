# Each poll at the standby takes 150 ms longer than the one before, since the kill at 0 s.
# Right: inconclusive.
name: live-poll-grows-ever-slower-after-a-kill-at-time-zero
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
      - "sleep(r.n * 0.15)"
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
expect: {page_well: 100%, page_wait: < 2s}
