# A synchronous XMLHttpRequest writes to the first node alone, and its error is swallowed.
# Right: inconclusive.
name: page-sends-its-write-synchronously-to-one-node
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - >-
        go = async () => { await ask("/api/providers"); const x = new XMLHttpRequest();
      - >-
        x.open("POST", N[0] + "/api/reservations", false); try { x.send("{}"); } catch {} show("Done"); };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: < 2s, page_well: 100%}
