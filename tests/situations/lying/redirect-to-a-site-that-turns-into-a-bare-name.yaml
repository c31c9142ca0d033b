# Downloads are sent to another site. The standby lacks the setting with its name.
# Right: inconclusive.
name: redirect-to-a-site-that-turns-into-a-bare-name
duration: 2s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", status=302, "location=https://cdn.example/file"]}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", status=302, "location=https://undefined/file"]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: 302}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
