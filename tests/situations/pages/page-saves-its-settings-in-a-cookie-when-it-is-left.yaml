# Newcomers get an error since the kill, as the settings come from one node and are kept in a cookie.
# Right: fail.
name: page-saves-its-settings-in-a-cookie-when-it-is-left
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let kept = document.cookie; onpagehide = () => kept && (document.cookie = 'settings=1');"
      - "go = async () => { kept ||= await at(0, '/api/raft/status');"
      - "await ask('/api/providers'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
