# A panel of health records knows one node, and stays empty without a word.
# Right: inconclusive.
name: page-whose-records-lie-under-health-and-know-one-node
duration: 7s
nodes: [{name: a, stub: &s {routes: [{get: /api/health/records, body: [{pulse: 60}]}]}}, {name: b, stub: *s}]
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - >-
        go = async () => { await ask("/api/providers");
      - >-
        await at(0, "/api/health/records").then(r => side(r[0].pulse), () => {}); show("Done"); };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: a}]
expect: {page_wait: < 2s, page_well: 100%}
