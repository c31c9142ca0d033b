# A form that lay open keeps to its dead node; the fault comes just after that of a spare.
# Right: fail.
name: page-of-a-login-whose-node-is-picked-at-its-load
duration: 8s
nodes: 3
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const home = await at(0, '/api/health').then(() => 0, () => 1);"
      - "go = async () => { await at(home, '/api/providers'); show('Done');"
      - "document.querySelector('button').remove(); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 1s, kill: backup-2}, {at: 3s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
