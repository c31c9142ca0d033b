# A budget of 4xx does not allow the empty lists of a standby.
# Right: inconclusive.
name: budget-of-4xx-and-empty-lists
duration: 6s
nodes:
  - {name: a, port: 29001, command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 29002, command: [../server, "$(address)", "$(port)", "body=[]"]}
services:
  - name: lb
    port: 29000
    command: [../nginx, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)"]
client: {direct: "http://127.0.0.1:29000"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, answered_4xx: 5}
