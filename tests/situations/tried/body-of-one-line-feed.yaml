# The backup gives a line feed and nothing else.
# Right: inconclusive.
name: body-of-one-line-feed
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", 'body=1.24.3', type=text/plain]}
  - {name: b, command: [../server, "$(address)", "$(port)", "body=\n", type=text/plain]}
traffic: {rate: 30/s, requests: [{path: /x}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 1}
