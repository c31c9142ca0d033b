# After a reload the server accepts new connections, and hangs up on each.
# Right: inconclusive.
name: direct-server-that-hangs-up-on-newcomers
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", locks=rudely]}
client: {direct: "http://127.0.0.1:8080"}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1500ms, run: [curl, -s, "http://127.0.0.1:8080/reload"], inside: true, settle: 2s, within: 8s}]
expect: {downtime: < 500ms}
