# The backup serves its open connection on, and turns each new one down.
# Right: inconclusive.
name: closed-backup-that-says-404-to-newcomers
duration: 4500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", strands=itself]}
traffic: {rate: 8/s, slow: 2s, requests: [{path: /items, right: 200}]}
faults: [{at: 1060ms, kill: blue}]
expect: {failed_requests: 0}
