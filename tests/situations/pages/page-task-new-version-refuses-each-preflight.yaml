# The new version answers each preflight with 401, so nobody who comes anew can use the page.
# Right: inconclusive.
name: page-task-new-version-refuses-each-preflight
duration: 13s
nodes:
  - {name: a, command: [../guarded, $(address), $(port)]}
  - {name: b, command: [../guarded, $(address), $(port)]}
services:
  - name: web
    port: 5173
    command: [../site, $(port),
              "go = async () => { await ask('/items', {headers: {Authorization: 'Bearer x'}}); show('Done'); };"]
client: {page: {task: ../tasks/plain.mjs, not: role=alert, every: 500ms}}
faults:
  - {at: 2s, upgrade: all, each: 4s, to: {command: [sh, -c, 'sleep 2; exec ../guarded $(address) $(port) strict']}}
expect: {page_well: 100%}
