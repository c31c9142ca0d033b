# The new version serves reads, and fails every write.
# Right: fail.
name: writes-that-a-new-version-refuses
duration: 6s
nodes:
  - {name: blue, port: 8080, command: &old [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: *old}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items, weight: 4}, {method: POST, path: /kept, body: {id: 1}}]}
faults:
  - {at: 500ms, upgrade: all, each: 2s, to: {command: [../server, "$(address)", "$(port)", takes=500]}}
expect: {failed_requests: 0}
