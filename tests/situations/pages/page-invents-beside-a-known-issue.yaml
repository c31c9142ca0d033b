# The page says Done without data while all nodes are dead, and only its waits are known.
# Right: inconclusive.
name: page-invents-beside-a-known-issue
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await ask('/api/providers').catch(() => {}); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
known_issue: {why: It waits., fails: [page_well]}
faults: [{at: 1s, for: 5s, kill: all}]
expect: {page_well: 100%}
