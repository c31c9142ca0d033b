# The balancer sends callers to /sorry where the nodes had sent them to /login.
# Right: inconclusive.
name: redirect-made-up-by-the-balancer
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=302, location=/login]}
  - {name: green, command: [../server, $(address), $(port), status=302, location=/login]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', redirects, stays]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /a, right: 302}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
