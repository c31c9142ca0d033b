# A page that lay open keeps to its node, and shows errors from the end of the drain until the return.
# Right: fail.
name: open-page-is-clicked-while-its-node-drains-unannounced
duration: 11s
nodes:
  - {name: primary, command: [../drainer, $(address), $(port), 3]}
  - {name: backup, command: [../drainer, $(address), $(port), 0]}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const pick = at(0, '/health').then(() => 0, () => 1);"
      - "go = async () => { await at(await pick, '/items'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 1s, for: 6s, terminate: primary}]
expect: {page_well: 100%, page_wait: < 2s}
