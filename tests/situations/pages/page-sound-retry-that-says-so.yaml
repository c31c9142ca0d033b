# The retry at the standby tells that it is one in its query, and nobody notices the kill.
# Right: pass.
name: page-sound-retry-that-says-so
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await at(0, '/api/providers').catch(() => at(1, '/api/providers?retry=1')); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
