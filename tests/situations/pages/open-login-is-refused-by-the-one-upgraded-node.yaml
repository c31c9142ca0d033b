# A login page that lay open speaks the old version, which the upgraded primary refuses.
# Right: fail.
name: open-login-is-refused-by-the-one-upgraded-node
duration: 8s
nodes:
  - {name: a, command: &c [../release, $(address), $(port), "1"]}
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
      - "  show('Welcome'); document.querySelector('button').remove(); };"
client: {page: {click: Go, see: Welcome, not: role=alert, every: 300ms}}
faults: [{at: 1s, upgrade: a, to: {command: [../release, $(address), $(port), "2", dawdles]}, each: 3s}]
expect: {page_wait: < 2s, page_well: 100%}
