# The proxy fails over, and nobody notices the kill.
# Right: pass.
name: page-behind-a-sound-proxy
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        N[0] = 'http://127.0.0.1:8090';
        go = async () => { side(await at(0, '/api/providers', {signal: null})); show('Done'); };
  - name: proxy
    port: 8090
    command: [../nginx, $(dir), $(port), "127.0.0.1:$(port.primary)", "127.0.0.1:$(port.backup-1)",
              proxy_next_upstream error timeout]
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 6s, kill: primary}]
expect: {switchover: under 3s, page_well: 100%}
