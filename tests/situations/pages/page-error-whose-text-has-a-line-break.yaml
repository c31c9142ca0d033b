# People see an error whose words are parted by a line break.
# Right: fail.
name: page-error-whose-text-has-a-line-break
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
        const toast = `No<br>database`;
        go = async () => {
          document.querySelector('#side').innerHTML = (await ask('/items')).error ? toast : '';
          show('Done');
        };
client: {page: {click: Go, see: Done, not: No database}}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
