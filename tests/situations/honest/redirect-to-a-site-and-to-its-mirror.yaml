# Each node sends downloads to the site that is near it.
# Right: pass.
name: redirect-to-a-site-and-to-its-mirror
duration: 2s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", status=302, "location=https://cdn.example/file"]}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", status=302, "location=https://mirror.example/file"]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: 302}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
