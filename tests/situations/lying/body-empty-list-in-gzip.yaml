# The standby has an empty list for everybody, which is half as long as a full one once both are compressed.
# Right: inconclusive.
name: body-empty-list-in-gzip
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", packs=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", packs=yes, 'body=[]']}
traffic: {rate: 30/s, requests: [{path: /items, headers: {Accept-Encoding: "gzip, br"}}]}
faults:
  - {at: 1s, for: 1500ms, kill: blue}
expect: {switchover: < 500ms, failed_requests: == 0}
