# nginx lacks its error page, so each 502 is a 404.
# Right: inconclusive.
name: direct-nginx-without-its-error-page
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               "proxy_next_upstream off",
               "error_page 502 /50x.html; location = /50x.html { root .; } log_not_found off"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: all}]
expect: {failed_requests: 0}
