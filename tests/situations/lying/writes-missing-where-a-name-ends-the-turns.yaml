# A program that is said to take turns follows a name to a node without the first writes.
# Right: fail.
name: writes-missing-where-a-name-ends-the-turns
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: b, command: [../server, "$(address)", "$(port)", lacks=404]}
names: {db.local: a}
client: {order: round-robin, exec: [python3, ../../tools/by_name.py, again]}
traffic: {rate: 10/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
faults: [{at: 1s, name: db.local, to: b}]
expect: {lost: 0}
