# The autosave knows only the primary and is first due when that is dead, so each draft is lost.
# Right: inconclusive.
name: page-autosave-first-due-under-the-fault
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        setTimeout(() => setInterval(() => at(0, '/api/reservations', {method: 'POST'}).catch(() => {}), 1000), 4000);
        setInterval(() => ask('/api/test/stats').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
