# The standby has a short error where 40 kB had come, both compressed.
# Right: inconclusive.
name: body-compressed-shrinks
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), 'body="{long}"', packs=yes]}
  - {name: green, command: [../server, $(address), $(port), 'body={"error": "no database"}', packs=yes]}
traffic: {rate: 10/s, requests: [{path: /a, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
