# The only node says that it is not ready, serves on and ends. What fails then is unavoidable.
# Right: pass.
name: dark-after-a-drain-that-was-announced
duration: 9s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), drains=1, warns=yes], ready: {http: /health}}
client: {health_check: none}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: 1}, idempotent: true}]}
faults: [{at: 500ms, for: 2500ms, terminate: blue}]
expect: {outage: < 7s, failed_requests: 0}
