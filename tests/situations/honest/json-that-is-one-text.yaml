# The JSON of the backup is one text with a bracket.
# Right: pass.
name: json-that-is-one-text
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body=\"all is well\""]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body=\"[ all is well\""]}
traffic:
  rate: 20/s
  requests: [{path: /items}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
