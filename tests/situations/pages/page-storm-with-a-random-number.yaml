# The page asks again at once with a random number, hundreds of times, while all nodes say 503.
# Right: fail.
name: page-storm-with-a-random-number
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        for (;;) await ask('/api/providers?_=' + Math.random())
          .then(() => { show(Date.now()); return sleep(400); }, () => {});
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 1s, for: 4s, respond: all, status: 503}]
expect: {page_wait: under 3s, page_well: at least 30%}
