# The figure changes only every 1.5 s since the kill, which follows that of a spare at 0 s.
# Right: inconclusive.
name: live-page-falls-behind-after-a-spare-died-at-time-zero
duration: 10s
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const open = n => Object.assign(new WebSocket(`ws://127.0.0.1:808${n}/ws?interval=${n ? 1500 : 200}ms`),"
      - "{onmessage: m => show(m.data), onclose: () => open(1)}); open(0);"
client: {page: {changes: '#out', every: 200ms, not: role=alert}}
warmup: 0s
faults: [{at: 0s, kill: backup-2}, {at: 3s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
