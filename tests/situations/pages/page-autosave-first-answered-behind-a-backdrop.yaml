# The autosave works until the kill, though not before a slight delay began, and then loses each draft.
# Right: inconclusive.
name: page-autosave-first-answered-behind-a-backdrop
duration: 10s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const save = () => at(0, '/drafts', {method: 'POST'}).catch(() => {});
        setTimeout(() => setInterval(save, 500), 2500);
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 4s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
