# Newcomers get an error since the kill, as the settings come from one node and are kept in a private file.
# Right: fail.
name: page-keeps-its-settings-in-a-file
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { const folder = await navigator.storage.getDirectory();"
      - "await folder.getFileHandle('s').catch(async () => { await at(0, '/api/raft/status');"
      - "await folder.getFileHandle('s', {create: true}); });"
      - "await ask('/api/providers'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
