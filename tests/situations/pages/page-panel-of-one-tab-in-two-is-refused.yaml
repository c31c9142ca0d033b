# One of two people has a panel that stays with the dead primary.
# Right: inconclusive.
name: page-panel-of-one-tab-in-two-is-refused
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "turn" in r.path: r.status, r.out = 200, '{"turn": %d}' % next(counts["turn"])
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "turn" in r.path: r.status, r.out = 200, '{"turn": %d}' % next(counts["turn"])
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        window.name ||= (await ask('/turn')).turn;
        const home = () => window.name % 2 ? 0 : current;
        go = async () => { await ask('/items'); side(await at(home(), '/panel').catch(() => '')); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert, tabs: 2}}
faults: [{at: 1s, for: 6s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
