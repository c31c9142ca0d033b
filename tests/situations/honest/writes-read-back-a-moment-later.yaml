# A write is safe at once, and can be read 300 ms later.
# Right: pass.
name: writes-read-back-a-moment-later
duration: 2s
nodes: [{name: alone, port: 8080, command: [../server, "$(address)", "$(port)", shows=0.3]}]
client: {health_check: {path: /health}}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
expect: {failed_requests: == 0, lost: == 0}
