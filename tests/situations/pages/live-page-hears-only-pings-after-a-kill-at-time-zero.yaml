# The standby sends only pings since the kill at 0 s, at which the page redraws its clock.
# Right: fail.
name: live-page-hears-only-pings-after-a-kill-at-time-zero
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - r.adds = 'Access-Control-Allow-Origin:*\r\n'
      - "r.wfile.write(b'HTTP/1.1 200 X\\r\\nContent-Type: text/event-stream\\r\\n' + r.adds.encode() + b'\\r\\n')"
      - "while 1: r.wfile.write(b'data: {\"price\": 7}\\n\\n'); sleep(0.2)"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - r.adds = 'Access-Control-Allow-Origin:*\r\n'
      - "r.wfile.write(b'HTTP/1.1 200 X\\r\\nContent-Type: text/event-stream\\r\\n' + r.adds.encode() + b'\\r\\n')"
      - "while 1: r.wfile.write(b'data: ping\\n\\n'); sleep(0.2)"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const open = n => Object.assign(new EventSource(N[n] + '/events'),"
      - "{onmessage: () => show(Date.now()), onerror() { this.close(); open(1); }}); open(0);"
client: {page: {changes: '#out', every: 200ms, not: role=alert}}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
