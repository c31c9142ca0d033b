# A side poll gets only 404 from the standby, and was never asked before the kill at 0 s.
# Right: inconclusive.
name: live-page-whose-side-poll-begins-after-a-kill-at-time-zero
duration: 6s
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
      - "if r.path == '/panel': r.status = 404"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "setInterval(() => ask('/items').then(() => show(Date.now())), 200);"
      - "setInterval(() => ask('/panel').catch(() => 0), 1500);"
client: {page: {changes: '#out', every: 200ms, not: role=alert}}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
