# The standby takes what is created, and tells no id by which it could be read.
# Right: inconclusive.
name: register-ids-that-the-standby-withholds
duration: 3s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), queues]}
client: {health_check: none}
traffic: {rate: 20/s, slow: 2s}
register:
  create: {post: /v, body: {value: $(value)}, id: made.id}
  read: {get: /v/$(id), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
faults: [{at: 500ms, kill: blue}]
expect: {lost: 0, failed_requests: at most 3}
