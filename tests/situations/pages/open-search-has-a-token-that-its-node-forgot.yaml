# A search page that lay open has a token which the primary, once it is back, refuses for good.
# Right: fail.
name: open-search-has-a-token-that-its-node-forgot
duration: 8s
nodes:
  - {name: a, command: &c [../release, $(address), $(port), "1", tokens]}
  - {name: b, command: *c}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const call = path => fetch(N[0] + path).catch(() => fetch(N[1] + path)).then(a => a.ok ? a.json() : a.no());"
      - "const config = call('/config');"
      - "go = async () => { const c = await config; await call('/v' + c.version + '/login?token=' + c.token);"
      - "  show('Welcome');  };"
client: {page: {click: Go, see: Welcome, not: role=alert, every: 300ms}}
faults: [{at: 1s, for: 3s, kill: a}]
expect: {page_wait: < 2s, page_well: 100%}
