# The live page asks the first node once at its load, and then only the second.
# Right: inconclusive.
name: page-live-that-drew-the-standby-at-its-load
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        await at(0, '/api/providers');
        setInterval(() => at(1, '/api/test/stats').then(() => show(Date.now()), fail), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 1s, for: 5s, kill: primary}]
expect: {switchover: under 3s, page_well: 100%}
