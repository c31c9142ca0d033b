# The standby has no database, and people see an error beside the heading.
# Right: inconclusive.
name: page-error-named-by-a-text-in-brackets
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
        const toast = `[object Object]`;
        go = async () => {
          document.querySelector('#side').innerHTML = (await ask('/items')).error ? toast : ''; show('Done');
        };
client: {page: {click: Go, see: Done, not: "[object Object]"}}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
