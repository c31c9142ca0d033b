# A form whose right answer is 303 is sent to two nodes.
# Right: fail.
name: writes-twice-that-end-in-a-redirect
duration: 8s
nodes:
  - {name: a, stub: &s {routes: [{post: /login, status: 303}]}}
  - {name: b, stub: *s}
client: {retry: {methods: all}}
traffic: {requests: [{method: POST, path: /login, right: 303}]}
faults: [{at: 1s, for: 4s, pause: a}]
expect: {duplicates: 0, failed_requests: 0}
