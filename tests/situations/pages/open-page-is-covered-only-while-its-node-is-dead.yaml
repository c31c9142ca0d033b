# A page that lay open is covered by a curtain for as long as its node is dead.
# Right: fail.
name: open-page-is-covered-only-while-its-node-is-dead
duration: 11s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const pick = at(0, '/api/health').then(() => 0, () => 1), button = document.querySelector('button');"
      - "const curtain = document.createElement('div'); curtain.textContent = 'Offline';"
      - "curtain.style = 'position: fixed; inset: 0; background: white';"
      - "setInterval(async () => at(await pick, '/api/raft/status')"
      - ".then(() => curtain.remove(), () => document.body.append(curtain)), 2000);"
      - "go = async () => { await ask('/api/providers'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 1s, for: 5s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
