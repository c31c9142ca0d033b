# The standby labels its plain bodies as gzip.
# Right: fail.
name: body-called-compressed-that-is-not
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", packs=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", packs=claims]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
