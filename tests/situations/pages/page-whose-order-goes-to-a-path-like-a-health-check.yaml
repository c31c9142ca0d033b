# The page's write goes to a path that ends in ping, knows one node, and fails without a word.
# Right: inconclusive.
name: page-whose-order-goes-to-a-path-like-a-health-check
duration: 7s
nodes: [{name: a, stub: &s {routes: [{post: /api/friends/7/ping, body: {sent: true}}]}}, {name: b, stub: *s}]
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - >-
        go = async () => { await ask("/api/providers");
      - >-
        await at(0, "/api/friends/7/ping", {method: "POST", body: "{}"}).catch(() => {}); show("Done"); };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: a}]
expect: {page_wait: < 2s, page_well: 100%}
