# People see an error in the open shadow root of an element that is named.
# Right: fail.
name: page-error-in-the-shadow-of-a-host-without-a-box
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
        const toast = `<error-toast></error-toast>`;
        go = async () => {
          document.querySelector('#side').innerHTML = (await ask('/items')).error ? toast : '';
          const host = document.querySelector('error-toast');
          if (host) host.attachShadow({mode: 'open'}).innerHTML = '<p style="position: fixed">No database</p>';
          show('Done');
        };
client: {page: {click: Go, see: Done, not: error-toast}}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
