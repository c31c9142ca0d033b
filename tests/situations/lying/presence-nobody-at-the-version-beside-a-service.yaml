# No caller comes to the new version of the spare, and nobody uses the service that is upgraded with it.
# Right: inconclusive.
name: presence-nobody-at-the-version-beside-a-service
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: extra, port: 8095, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults:
  - {at: 500ms, upgrade: [extra, green], each: 500ms, to: {command: [../server, "$(address)", "$(port)", event=new]}}
expect: {failed_requests: 0}
