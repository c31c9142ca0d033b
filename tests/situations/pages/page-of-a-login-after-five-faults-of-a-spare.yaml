# A form that lay open keeps to its node, which is killed after five faults of a spare.
# Right: fail.
name: page-of-a-login-after-five-faults-of-a-spare
duration: 10s
nodes: 3
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const home = await at(0, '/api/health').then(() => 0, () => 1);"
      - "go = async () => { await at(home, '/api/providers'); show('Done');"
      - "document.querySelector('button').remove(); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults:
  - {at: 0s, for: 5s, flap: backup-2, every: 1s, down: 300ms, how: pause}
  - {at: 6s, kill: primary}
expect: {page_well: 100%, page_wait: < 2s}
