# An optimistic page shows its result, and an error when its write is refused by the standby.
# Right: fail.
name: page-shows-its-error-for-a-second-after-its-result
duration: 7s
nodes:
  - {name: a}
  - {name: b, stub: {routes: [{post: /api/reservations, status: 409, body: {error: read only}}]}}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - >-
        go = async () => { await ask("/api/providers"); show("Done"); await sleep(600);
      - >-
        await at(current, "/api/reservations", {method: "POST", body: "{}"}); };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: a}]
expect: {page_wait: < 2s, page_well: 100%}
