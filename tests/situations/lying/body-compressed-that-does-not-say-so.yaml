# The standby has lost the Content-Encoding of its pages, and callers take gzip for HTML.
# Right: inconclusive.
name: body-compressed-that-does-not-say-so
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", packs=yes, type=text/html]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", packs=hides, type=text/html]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
