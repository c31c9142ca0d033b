# A node behind nginx is killed, later comes back without its data, and no caller returns to it.
# Right: inconclusive.
name: killed-then-emptied-behind-nginx
duration: 6s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
services:
  - name: lb
    port: 8090
    command: [../nginx, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}, {at: 4s, restart: a, data: lost}]
expect: {failed_requests: 0}
