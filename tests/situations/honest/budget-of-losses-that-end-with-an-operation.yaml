# A reload loses the writes of half a second, which the budget allows.
# Right: pass.
name: budget-of-losses-that-end-with-an-operation
duration: 1s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, lapses=0.5]}
traffic: {rate: 10/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 525ms, run: [curl, -s, "http://127.0.0.1:8080/reload"], inside: true, settle: 2500ms}]
expect: {lost: at most 100, failed_requests: 0}
