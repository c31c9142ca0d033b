# The download of the task gets a 502 since the kill.
# Right: fail.
name: task-whose-download-gets-a-502
duration: 7s
nodes:
  - {name: primary, stub: {routes: [{get: /news, body: <h1>News</h1>}, {post: /news, body: <h1>Saved</h1>}]}}
  - {name: backup}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await ask('/api/providers'); show('Done'); };"
      - "document.body.insertAdjacentHTML('beforeend', '<a href=/news download>Report</a>');"
  - name: front
    port: 5174
    command:
      - ../scripted
      - $(address)
      - $(port)
      - news = r.path == '/news'
      - r.ask('$(address.primary):$(port.primary)' if news else '127.0.0.1:5173')
      - if news:r.type = 'text/html'; print(r.command, r.status, flush=True)
client: {page: {task: ../tasks/downloads.mjs, not: role=alert, every: 300ms, service: front}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
