# The standby counts ids from 1 again, and so writes over what the primary had created.
# Right: fail.
name: register-ids-that-are-given-out-again
duration: 3s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), counts]}
  - {name: green, command: [../../register/server, $(port), $(dir), counts]}
client: {health_check: none}
traffic: {rate: 20/s, slow: 2s}
register:
  create: {post: /v, body: {value: $(value)}, id: made.id}
  read: {get: /v/$(id), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
faults: [{at: 500ms, kill: blue}]
expect: {lost: 0, failed_requests: at most 3}
