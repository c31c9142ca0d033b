# The standby breaks every third report off, and nginx passes that on.
# Right: fail.
name: nginx-passes-on-chunks-that-the-standby-breaks-off
requires: [nginx]
duration: 4s
nodes:
  - {name: a, command: [../streamer, $(address), $(port)]}
  - {name: b, command: [../streamer, $(address), $(port), trips=3]}
services:
  - {name: nginx, port: 8090,
     command: [../nginx, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", proxy_http_version 1.1]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /report}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
