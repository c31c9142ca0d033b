# The store tells the number of each write, and that of the first one is 0.
# Right: pass.
name: writes-kept-from-number-0-on
duration: 2s
nodes: [{name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}]
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: '{"id": $(request)}'}]}
verify: {get: "/kept/$(request)", field: id}
faults: [{at: 1s, for: 200ms, pause: blue}]
expect: {lost: 0, failed_requests: 0}
