# A write is answered with 303 to the list of the same path.
# Right: pass.
name: redirect-sound-post-then-get
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), takes=303, location=/kept]}
  - {name: green, command: [../server, $(address), $(port), takes=303, location=/kept]}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}, right: 303}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: at most 5}
