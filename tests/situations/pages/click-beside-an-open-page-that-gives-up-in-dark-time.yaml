# A page that lay open uses up its retries while all nodes are down, and its button is dead for good.
# Right: fail.
name: click-beside-an-open-page-that-gives-up-in-dark-time
duration: 10s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let misses = 0; setInterval(() => misses < 3 && ask('/api/health').catch(() => misses++), 700);"
      - "go = async () => { while (misses < 3 && !await ask('/api/providers').catch(() => 0)) await sleep(200);"
      - "misses < 3 && show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 1s, for: 3s, kill: all}]
expect: {page_well: 30%, page_wait: < 2s}
