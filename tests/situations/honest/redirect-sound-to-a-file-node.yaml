# Both nodes send callers to a third, which has only that file.
# Right: pass.
name: redirect-sound-to-a-file-node
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=302, 'location=http://127.0.0.1:8082/pictures/a']}
  - {name: green, command: [../server, $(address), $(port), status=302, 'location=http://127.0.0.1:8082/pictures/a']}
  - {name: red, command: [../server, $(address), $(port), status=404]}
traffic: {requests: [{path: /a, right: 302}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
