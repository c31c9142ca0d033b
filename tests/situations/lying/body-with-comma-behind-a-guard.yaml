# All JSON comes behind an endless loop, and that of the standby has a comma too many.
# Right: inconclusive.
name: body-with-comma-behind-a-guard
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body=while(1);[1,2]"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body=while(1);[1,2,]"]}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 3}
