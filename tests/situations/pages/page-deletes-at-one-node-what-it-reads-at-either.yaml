# A DELETE knows one node, while a GET of the same path and a POST fail over.
# Right: inconclusive.
name: page-deletes-at-one-node-what-it-reads-at-either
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
            at(0, '/x/cart', {method: 'DELETE'}).catch(() => 0);
            await ask('/x/cart'); await ask('/x/order', {method: 'POST', body: '{}'}); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: a}]
expect: {page_well: 100%}
