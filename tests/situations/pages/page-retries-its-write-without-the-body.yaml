# The write is sent to the standby without its body, which takes it.
# Right: inconclusive.
name: page-retries-its-write-without-the-body
duration: 7s
nodes:
  - {name: a, port: 8080, stub: &api {routes: [{get: "/x/{id}", body: [1, 2, 3]}, {delete: "/x/{id}", body: [1]},
                                               {post: "/x/{id}", body: [1]}, {put: "/x/{id}", body: [1]}]}}
  - {name: b, port: 8081, stub: *api}
services:
  - name: web
    port: 8090
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
            await at(0, '/x/order', {method: 'POST', body: '{"seat": "window"}'})
                .catch(() => at(1, '/x/order', {method: 'POST'}));
            show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: a}]
expect: {page_well: 100%}
