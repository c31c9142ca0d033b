# A side panel asks the dead node for 4 s, and only then the standby.
# Right: inconclusive.
name: page-panel-is-dead-for-four-seconds-only
duration: 9s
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
            at(Date.now() - (+window.name || Infinity) > 4000 ? 1 : 0, '/x/panel').then(side, () => {
                window.name ||= Date.now();
            });
            await ask('/x/cart'); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: a}]
expect: {switchover: < 1s, page_well: 100%}
