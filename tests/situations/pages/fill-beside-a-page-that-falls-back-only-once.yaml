# After the kill the first search on a page works, and every later one shows an error.
# Right: fail.
name: fill-beside-a-page-that-falls-back-only-once
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "document.body.insertAdjacentHTML('beforeend', '<input placeholder=Search>'); let retried;"
      - "document.querySelector('input').oninput = () => (show(''), at(0, '/api/providers').catch(error => {"
      - "if (retried) throw error; retried = true; return at(1, '/api/providers'); }).then(() => show('Done'), fail));"
client: {page: {fill: {Search: tea}, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
