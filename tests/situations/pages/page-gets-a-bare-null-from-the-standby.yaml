# The standby answers the panel with an empty text in quotes.
# Right: inconclusive.
name: page-gets-a-bare-null-from-the-standby
duration: 7s
nodes:
  - {name: a, stub: {routes: [{get: /me, body: {name: Ada}}]}}
  - {name: b, stub: {routes: [{get: /me, body: "false"}]}}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - >-
        go = async () => { await ask("/api/providers"); side((await ask("/me")).name); show("Done"); };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: a}]
expect: {page_wait: < 2s, page_well: 100%}
