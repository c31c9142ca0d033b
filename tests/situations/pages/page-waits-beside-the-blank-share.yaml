# People wait 3.5 s for each click while the primary is frozen.
# Right: inconclusive.
name: page-waits-beside-the-blank-share
duration: 10s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await at(0, '/api/providers', {signal: AbortSignal.timeout(3500)})
            .catch(() => at(1, '/api/providers')); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 5s, pause: primary}]
expect: {page_blank: 0%}
