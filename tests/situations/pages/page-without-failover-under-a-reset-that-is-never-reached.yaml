# The reset comes after more bytes than the page ever gets.
# Right: inconclusive.
name: page-without-failover-under-a-reset-that-is-never-reached
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await at(0, '/api/providers'); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 5s, reset: primary, after_bytes: 1MiB}]
expect: {switchover: under 3s, page_well: 100%}
