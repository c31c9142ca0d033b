# The standby lacks the panel, which stays empty since the kill at 0 s.
# Right: inconclusive.
name: page-panel-gets-404-after-a-kill-at-time-zero
duration: 5s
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
      - "go = async () => { await ask('/panel').catch(() => 0); await ask('/items'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
