# Downloads are sent to another site. The standby does not say to which.
# Right: inconclusive.
name: redirect-to-a-site-that-loses-its-location
duration: 2s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", status=302, "location=https://cdn.example/file"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=302]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: 302}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
