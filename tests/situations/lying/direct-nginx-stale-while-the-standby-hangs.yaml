# The standby hangs, and nginx serves an expired copy for good.
# Right: inconclusive.
name: direct-nginx-stale-while-the-standby-hangs
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", cold=9]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               "proxy_cache answers",
               "proxy_cache_valid 200 1s",
               "proxy_cache_use_stale error timeout updating"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
