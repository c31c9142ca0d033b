# What a GET finds in the cache was mostly fetched for a HEAD.
# Right: pass.
name: direct-nginx-with-a-cache-that-head-fills
duration: 8s
warmup: 0s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", buffers=yes, 'body=[1, 2, 3]']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body=[4, 5, {some}]']}
services:
  - {name: lb, port: 8090,
     command: [../nginx, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               "proxy_cache answers",
               "proxy_cache_valid 1s",
               "proxy_read_timeout 5s"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 40/s, slow: 3s, requests: [{path: /items}, {method: HEAD, path: /items}]}
faults: [{at: 1425ms, kill: blue}]
expect: {failed_requests: 0}
