# After a reload new callers get 404 from the primary, and no client leaves a node for that.
# Right: inconclusive.
name: status-404-for-newcomers-beside-a-sound-spare
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", strands=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload"], inside: true, settle: 2s, within: 4s}]
expect: {downtime: < 1s}
