# A module that the page imports from the first node is lost without a word.
# Right: inconclusive.
name: page-loses-its-lazy-module-at-the-failover
duration: 7s
nodes:
  - {name: a, stub: {routes: [{get: /panel.js, body: "export default 1", type: text/javascript}]}}
  - {name: b}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - >-
        go = async () => { await import(N[0] + "/panel.js").then(() => side("Panel"), () => {});
      - >-
        await ask("/api/providers"); show("Done"); };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: a}]
expect: {page_wait: < 2s, page_well: 100%}
