# At SIGTERM a node behind nginx drops answers of uneven, untold length, and ends later.
# Right: inconclusive.
name: uneven-exports-dropped-in-drain
duration: 5s
nodes:
  - {name: a, port: 28901, command: [../server, "$(address)", "$(port)", whole=no, "lines=8 20", drops=1]}
  - {name: b, port: 28902, command: [../server, "$(address)", "$(port)", whole=no, "lines=8 20"]}
services:
  - name: front
    port: 28910
    command: [../nginx, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)"]
client: {direct: "http://127.0.0.1:28910"}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /export}]}
faults: [{at: 2.02s, terminate: a}]
expect: {failed_requests: 0}
