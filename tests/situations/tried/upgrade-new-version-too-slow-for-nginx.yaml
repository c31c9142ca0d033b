# The new version answers only after nginx has given up, so every caller is served by the old one.
# Right: inconclusive.
name: upgrade-new-version-too-slow-for-nginx
duration: 7s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
services:
  - name: lb
    port: 8090
    command: [../nginx, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "proxy_read_timeout 200ms"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 2s,
     to: {command: [../server, "$(address)", "$(port)", cold=0.3]}}
expect: {failed_requests: 0}
