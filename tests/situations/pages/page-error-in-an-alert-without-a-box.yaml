# People see an error in an element that has no box of its own.
# Right: fail.
name: page-error-in-an-alert-without-a-box
duration: 6s
nodes:
  - {name: primary, stub: {routes: [{get: /items, body: {items: [tea, rice]}}]}}
  - {name: backup, stub: {routes: [{get: /items, body: {error: no database}}]}}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const toast = `<div role=alert style="display: contents">No database</div>`;
        go = async () => {
          document.querySelector('#side').innerHTML = (await ask('/items')).error ? toast : '';
          show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
