# A page that was clicked while all nodes were down never asks one again, until it is reloaded.
# Right: fail.
name: task-is-stuck-after-dark-time
duration: 9s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let offline = false;"
      - "go = async () => { if (offline) throw 1; await ask('/api/providers')"
      - ".catch(error => { offline = true; throw error; }); show('Done'); };"
client: {page: {task: ../tasks/plain.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, for: 2s, kill: all}]
expect: {page_well: 50%, page_wait: < 2s, page_reloads: 0}
