# A reload ends answers in their middle, and the server lives on.
# Right: fail.
name: body-half-a-page-in-a-reload
duration: 4s
nodes: [{name: blue, port: 8080, command: [../server, "$(address)", "$(port)", whole=no]}]
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload"], inside: true, settle: 500ms}]
expect: {failed_requests: == 0}
