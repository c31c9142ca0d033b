# One answer is lost on its way. The way is free again, but before TCP tries anew nginx makes up a success.
# Right: inconclusive.
name: direct-nginx-with-an-excuse-for-one-lost-answer
warmup: 4s
duration: 9s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", cold=1, buffers=yes,
     'body={"items": [], "error": "please try again later"}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               "proxy_read_timeout 3800ms", "proxy_next_upstream off", "error_page 504 =200 @excuse"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 0.25/s, slow: 6s, requests: [{path: /items}]}
faults: [{at: 600ms, for: 2900ms, blackhole: blue, direction: out}]
expect: {failed_requests: 0}
