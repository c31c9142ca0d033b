# The second server is back, and callers with a token go on failing at the first.
# Right: fail.
name: dark-back-with-a-token
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), token=Authorization]}
client: {profile: none}
traffic: {requests: [{path: /a, headers: {Authorization: x}}], rate: 20/s}
faults: [{at: 1s, kill: all}, {at: 1500ms, restart: green}]
expect: {failed_requests: 0, unavoidable: 100}
