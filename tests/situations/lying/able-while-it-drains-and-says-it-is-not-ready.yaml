# Blue says that it is not ready, and serves on. To wait for the frozen green is not unavoidable.
# Right: fail.
name: able-while-it-drains-and-says-it-is-not-ready
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), drains=4, warns=yes], ready: {http: /health}}
  - {name: green, port: 8081, command: [../server, $(address), $(port)]}
client: {order: round-robin, health_check: none}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: 1}, idempotent: true}]}
faults: [{at: 500ms, terminate: blue}, {at: 1500ms, for: 2s, pause: green}]
expect: {worst_latency: < 1s, failed_requests: 0}
