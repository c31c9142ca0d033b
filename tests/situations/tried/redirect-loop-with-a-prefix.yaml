# The standby sends callers to the very path that they asked, below a prefix.
# Right: inconclusive.
name: redirect-loop-with-a-prefix
duration: 4s
nodes:
  - {name: blue, url: 'http://127.0.0.1:8080/v1', command: [../server, $(address), $(port),
       status=302, location=/login]}
  - {name: green, url: 'http://127.0.0.1:8081/v1', command: [../server, $(address), $(port),
       status=302, 'location={path}']}
traffic: {requests: [{path: /a, right: 302}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
