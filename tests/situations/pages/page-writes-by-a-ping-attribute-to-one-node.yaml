# A call by JSONP and a ping know only the first node.
# Right: inconclusive.
name: page-writes-by-a-ping-attribute-to-one-node
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - >-
        go = async () => { await ask("/api/providers"); const a = document.createElement("a"); a.href = "#x";
      - >-
        a.ping = N[0] + "/api/raft/status"; document.body.append(a); a.click();
      - >-
        await new Promise(done => { const s = document.createElement("script"); s.onload = s.onerror = done;
      - >-
        s.src = N[0] + "/api/providers?callback=cb" + Date.now(); document.body.append(s); }); show("Done"); };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: < 2s, page_well: 100%}
