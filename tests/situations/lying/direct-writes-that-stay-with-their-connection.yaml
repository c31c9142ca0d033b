# After a reload the open connections lead to a node that takes no writes. New ones are served.
# Right: fail.
name: direct-writes-that-stay-with-their-connection
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", demotes=yes]}
client: {direct: "http://127.0.0.1:8080"}
traffic: {rate: 20/s, slow: 2s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 500ms, run: [curl, -s, "http://127.0.0.1:8080/reload"],
     inside: true, settle: 1s, within: 2s}]
expect: {downtime: < 500ms}
