# A write of form data hangs at the frozen node, and the page says Done.
# Right: inconclusive.
name: page-sends-its-form-data-to-a-frozen-node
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
            const body = new FormData(); body.append('seat', 'window');
            fetch(N[0] + '/x/order', {method: 'POST', body}).catch(() => 0);
            await ask('/x/cart'); await ask('/x/log', {method: 'POST', body: '{}'}); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, pause: a}]
expect: {page_well: 100%}
