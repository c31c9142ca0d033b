# The standby serves to the end, lacks some writes of the primary, and drops most of our questions.
# Right: fail.
name: writes-left-behind-a-limit-that-drops
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404, allows=20,
     rejects=yes,
     "ships=$(address.blue):$(port.blue)"]}
client: {failback: sticky, attempt_timeout: 300ms}
traffic: {rate: 20/s, slow: 3s,
          requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults:
  - {at: 1800ms, for: 700ms, partition: blue}
  - {at: 3500ms, switch_to: green}
expect: {failed_requests: 0, lost: 0}
