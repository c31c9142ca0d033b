# After their yes to a question people get an alert of an error since the kill.
# Right: fail.
name: task-confirms-and-then-gets-an-alert
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { confirm('Sure?');"
      - "await at(0, '/api/providers').catch(() => (alert('It failed.'), at(1, '/api/providers'))); show('Done'); };"
client: {page: {task: ../tasks/confirms.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
