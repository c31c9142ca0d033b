# After a reload the server serves old connections and new ones.
# Right: pass.
name: direct-reload-that-serves-newcomers
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
client: {direct: "http://127.0.0.1:8080"}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1500ms, run: [curl, -s, "http://127.0.0.1:8080/reload"], inside: true, settle: 2s, within: 30s}]
expect: {downtime: < 500ms}
