# Both servers compress, and what callers need is in the body once it is unpacked.
# Right: pass.
name: body-that-holds-what-it-should-in-gzip
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", packs=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", packs=yes]}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items, headers: {Accept-Encoding: gzip}, right: {field: items.0}}]}
faults:
  - {at: 1s, for: 2s, kill: blue}
expect: {switchover: < 1s, failed_requests: == 0}
