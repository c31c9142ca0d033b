# People see an error whose words are two items with a gap.
# Right: fail.
name: page-error-whose-words-are-flex-items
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
        const toast = `<div style="display: flex; gap: 4px"><b>Error:</b><span>no database</span></div>`;
        go = async () => {
          document.querySelector('#side').innerHTML = (await ask('/items')).error ? toast : '';
          show('Done');
        };
client: {page: {click: Go, see: Done, not: "Error: no database"}}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
