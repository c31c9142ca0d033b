# A few clients move for good to a standby that gets all writes.
# Right: pass.
name: writes-kept-wherever-clients-stay
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.b):$(port.b)"]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.a):$(port.a)"]}
traffic: {rate: 40/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
client: {instances: 40, failback: sticky, health_check: {interval: 1m}}
faults: [{at: 1200ms, for: 300ms, reset: a}]
expect: {lost: 0, failed_requests: at most 30}
