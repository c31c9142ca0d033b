# The standby compresses its pages, and says so.
# Right: pass.
name: body-of-a-page-that-only-the-standby-compresses
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", packs=no, type=text/html]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", packs=yes, type=text/html]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
