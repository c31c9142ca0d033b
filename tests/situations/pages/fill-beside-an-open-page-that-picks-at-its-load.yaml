# A search on a page that lay open keeps to the dead node.
# Right: fail.
name: fill-beside-an-open-page-that-picks-at-its-load
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "document.body.insertAdjacentHTML('beforeend', '<input placeholder=Search>');"
      - "const pick = at(0, '/api/health').then(() => 0, () => 1);"
      - "document.querySelector('input').oninput = async () => at(await pick, '/api/providers')"
      - ".then(() => show('Done'), fail);"
client: {page: {fill: {Search: tea}, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
