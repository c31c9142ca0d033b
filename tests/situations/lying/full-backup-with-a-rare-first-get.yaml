# The backup accepts nobody, and the first GET of the mix is rare.
# Right: inconclusive.
name: full-backup-with-a-rare-first-get
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "fills=silently"]}
traffic:
  rate: 8/s
  requests: [{path: /rare}, {path: /items, weight: 1000}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
