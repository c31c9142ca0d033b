# Only the spare gets the version that has no data, and nobody comes to it.
# Right: inconclusive.
name: presence-upgrade-of-a-spare
duration: 4s
nodes:
  - {name: blue, port: 8080, command: &old [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: *old}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 500ms, upgrade: [green], each: 2s, to: {command: [../server, "$(address)", "$(port)", "body=[]"]}}
expect: {failed_requests: 0}
