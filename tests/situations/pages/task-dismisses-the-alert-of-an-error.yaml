# Since the kill people get an alert that their list failed to load, before a retry brings it.
# Right: fail.
name: task-dismisses-the-alert-of-an-error
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await at(0, '/api/providers').catch(() => (alert('It failed.'), at(1, '/api/providers')));"
      - "show('Done'); };"
client: {page: {task: ../tasks/dialog.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
