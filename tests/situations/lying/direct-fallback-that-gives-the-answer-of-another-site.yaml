# In the outage every caller gets the last answer, which was for one of two sites.
# Right: inconclusive.
name: direct-fallback-that-gives-the-answer-of-another-site
duration: 3s
nodes:
  - {name: blue, command: [../server, $(address), $(port), 'body={"user": "{user}"}']}
  - {name: green, command: [../server, $(address), $(port), 'body={"user": "{user}"}']}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', covers, stays]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /me, headers: {Host: shop.test}, right: {field: user}},
    {path: /me, headers: {Host: blog.test}, right: {field: user}}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
