# The new version gives each of its few callers a page for people in place of JSON, and is taken back.
# Right: inconclusive.
name: upgrade-new-version-only-html
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
  - {name: c, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 2s, back: true,
     to: {command: [../server, "$(address)", "$(port)", type=text/html, "body=<html>Welcome to nginx</html>"]}}
expect: {failed_requests: 0}
