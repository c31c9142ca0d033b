# The standby has no database, and people see an error beside the heading.
# Right: fail.
name: page-error-named-by-a-text-with-a-dot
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
        const toast = `errors.network`;
        go = async () => {
          document.querySelector('#side').innerHTML = (await ask('/items')).error ? toast : ''; show('Done');
        };
client: {page: {click: Go, see: Done, not: errors.network}}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
