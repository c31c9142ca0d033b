# The picture of each result hangs at the frozen primary until the next load.
# Right: inconclusive.
name: page-pictures-hang-until-the-next-load
duration: 12s
nodes:
  - {name: primary, command: &server [../server, $(address), $(port)]}
  - {name: backup, command: *server}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items'); show('Done');
          document.body.append(Object.assign(new Image(), {src: `${N[0]}/pictures/${Date.now()}.gif`}));
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 10s, pause: primary}]
expect: {page_wait: under 3s, page_well: 100%}
