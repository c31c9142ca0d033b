# The retry at the standby lacks the number of the page, so people get the first one.
# Right: inconclusive.
name: page-retry-loses-a-query-of-digits
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await at(0, '/api/providers?page=2').catch(() => at(1, '/api/providers')); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
