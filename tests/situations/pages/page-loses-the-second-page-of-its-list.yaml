# Page 2 of a list is asked for at one node only, page 1 at either.
# Right: inconclusive.
name: page-loses-the-second-page-of-its-list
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
            await ask('/x/rows?page=1'); await at(0, '/x/rows?page=2').catch(() => 0);
            await ask('/x/rows?page=3'); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: a}]
expect: {page_well: 100%}
