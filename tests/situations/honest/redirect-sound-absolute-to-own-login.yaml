# Each node sends callers to its own /new by a full address.
# Right: pass.
name: redirect-sound-absolute-to-own-login
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=302, 'location=http://127.0.0.1:8080/health']}
  - {name: green, command: [../server, $(address), $(port), status=302, 'location=http://127.0.0.1:8081/health']}
traffic: {requests: [{path: /a, right: 302}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 1}
