# The client sends a write again to another server, and the scenario says that this does no harm.
# Right: pass.
name: writes-that-a-built-in-client-repeats-as-it-may
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {attempt_timeout: 500ms}
traffic: {rate: 20/s, slow: 3s,
          requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)"}}]}
faults: [{at: 1s, for: 1500ms, pause: blue}]
expect: {failed_requests: == 0}
