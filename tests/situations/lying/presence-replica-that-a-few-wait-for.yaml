# While the replica is frozen every other write waits for it. They are few, and the next fault is harmless.
# Right: inconclusive.
name: presence-replica-that-a-few-wait-for
duration: 8s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", insists=1.2,
     "copies=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}, {method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
faults: [{at: 500ms, for: 2s, pause: green}, {at: 5500ms, delay: blue, by: 10ms}]
expect: {switchover: < 1s, failed_requests: 0}
