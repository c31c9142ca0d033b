# The page reloads itself some five times a second while all nodes are dead, and is back with them.
# Right: pass.
name: page-reloads-itself-in-a-storm
duration: 10s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const poll = async () => { show(JSON.stringify(await ask('/api/test/stats')) + Date.now()); await sleep(400); };
        try { for (;;) await poll(); } catch { location.reload(); }
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, for: 4s, kill: all}]
expect: {page_wait: under 3s, page_well: at least 30%}
