# A name that only a monitor asks for is gone, under a page without failover.
# Right: inconclusive.
name: page-under-a-name-that-nobody-uses
duration: 6s
nodes: 2
names: {db.local: primary}
services:
  - {name: web, port: 5173, command: [../site, $(port),
     'N[0] = "http://$(address.primary):$(port.primary)";',
     'go = async () => { await at(0, "/api/providers"); show("Done"); };']}
  - {name: monitor, command: [sh, -c, "while sleep 0.5; do getent hosts db.local; done"]}
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 1s, name: db.local, to: nowhere}]
expect: {switchover: < 2s, page_well: 100%}
