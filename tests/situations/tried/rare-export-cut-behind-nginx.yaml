# A kill cuts an answer without a length behind nginx, with fewer than ten before it.
# Right: inconclusive.
name: rare-export-cut-behind-nginx
duration: 5s
nodes:
  - {name: a, port: 28901, command: [../server, "$(address)", "$(port)", whole=no, lines=25]}
  - {name: b, port: 28902, command: [../server, "$(address)", "$(port)", whole=no, lines=25]}
services:
  - name: front
    port: 28910
    command: [../nginx, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)"]
client: {direct: "http://127.0.0.1:28910"}
traffic: {rate: 3/s, slow: 2s, requests: [{path: /export}]}
faults: [{at: 1.55s, kill: a}]
expect: {failed_requests: 0}
