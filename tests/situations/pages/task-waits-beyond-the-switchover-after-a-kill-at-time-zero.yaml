# Every second task waits 1.3 s since the kill at 0 s.
# Right: inconclusive.
name: task-waits-beyond-the-switchover-after-a-kill-at-time-zero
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
      - "r.n > 1 and r.n % 2 and sleep(1.3)"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await ask('/items', {signal: null}); show('Done'); };"
client: {page: {task: ../tasks/plain.mjs, not: role=alert, every: 300ms}}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 1s, page_well: 100%}
