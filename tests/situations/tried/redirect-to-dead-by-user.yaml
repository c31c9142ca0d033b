# The standby sends callers to the node that is dead.
# Right: fail.
name: redirect-to-dead-by-user
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), status=307, 'location=HTTP://u:p@127.0.0.1:8080?x']}
traffic: {requests: [{path: /items, right: [200, 307]}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
