# Callers never get as many bytes as the reset waits for, and verify reads on afterwards.
# Right: inconclusive.
name: reset-reached-only-by-verify
duration: 5s
nodes:
  - {name: a, port: 28801,
     command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 28802,
     command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{method: POST, path: /o, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 3s, reset: a, after_bytes: 10KiB}]
expect: {failed_requests: 0, lost: 0}
