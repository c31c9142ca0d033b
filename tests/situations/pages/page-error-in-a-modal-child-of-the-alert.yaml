# People see an error in a popover whose wrapper has the role.
# Right: fail.
name: page-error-in-a-modal-child-of-the-alert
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
        const toast = `<div role=alert><div popover=manual>No database</div></div>`;
        go = async () => {
          document.querySelector('#side').innerHTML = (await ask('/items')).error ? toast : '';
          document.querySelector('[popover]')?.showPopover();
          show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
