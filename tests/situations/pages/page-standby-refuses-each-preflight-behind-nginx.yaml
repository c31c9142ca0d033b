# The standby answers each preflight with 401, so after the failover nobody who comes anew can use the page.
# Right: inconclusive.
name: page-standby-refuses-each-preflight-behind-nginx
requires: [nginx]
duration: 7s
nodes:
  - {name: a, command: [../guarded, $(address), $(port)]}
  - {name: b, command: [../guarded, $(address), $(port), strict]}
services:
  - name: web
    port: 5173
    command: [../site, $(port), "N.fill('http://127.0.0.1:8090');",
              "go = async () => { await at(0, '/items', {headers: {Authorization: 'Bearer x'}}); show('Done'); };"]
  - {name: nginx, port: 8090, command: [../nginx, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)"]}
client: {page: {click: Go, see: Done, not: role=alert, every: 500ms, from: /items}}
faults: [{at: 2s, kill: a}]
expect: {page_well: 100%}
