# Newcomers get an error since the kill, as the settings come from one node and are kept in IndexedDB.
# Right: fail.
name: page-keeps-its-settings-in-a-database
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { if (!(await indexedDB.databases()).length) {"
      - "await at(0, '/api/raft/status'); indexedDB.open('settings').onsuccess = e => e.target.result.close(); }"
      - "await ask('/api/providers'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
