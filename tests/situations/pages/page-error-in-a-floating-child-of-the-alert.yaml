# People see an error that floats in a wrapper without height.
# Right: fail.
name: page-error-in-a-floating-child-of-the-alert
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
        const toast = `<div class=error><div style="float: left">No database</div></div>`;
        go = async () => {
          document.querySelector('#side').innerHTML = (await ask('/items')).error ? toast : '';
          show('Done');
        };
client: {page: {click: Go, see: Done, not: .error}}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
