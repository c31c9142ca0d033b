# The standby answers an empty list, which is not so short once it is compressed.
# Right: inconclusive.
name: body-empty-list-in-gzip
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", packs=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", packs=yes, "body=[]"]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
