# The standby has an empty list. That a 204 would be right too says nothing of what a 200 has to hold.
# Right: inconclusive.
name: body-empty-where-two-statuses-are-right
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body=[]"]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: {status: [200, 204]}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
