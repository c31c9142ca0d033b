# The live figure moves to the standby, and the panel that polls once in 3 s stays with the dead node.
# Right: inconclusive.
name: page-panel-loads-only-at-the-start-of-a-live-page
duration: 10s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        setInterval(() => at(0, '/api/providers').then(JSON.stringify).then(side, () => {}), 3000);
        setInterval(() => ask('/api/test/stats').then(() => show(Date.now()), fail), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 4s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
