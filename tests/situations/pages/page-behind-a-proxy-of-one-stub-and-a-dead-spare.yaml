# The proxy knows only the first stub, and the spare is killed.
# Right: inconclusive.
name: page-behind-a-proxy-of-one-stub-and-a-dead-spare
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        N[0] = 'http://127.0.0.1:8090';
        go = async () => { await at(0, '/api/providers'); show('Done'); };
  - name: proxy
    port: 8090
    command: [../nginx, $(dir), $(port), "127.0.0.1:$(port.primary)", "127.0.0.1:$(port.primary)"]
client: {page: {click: Go, see: Done, not: role=alert, from: /api}}
faults: [{at: 1s, for: 5s, kill: backup-1}]
expect: {switchover: under 2s, page_well: 100%}
