# HAProxy takes each write that is refused to the other server.
# Right: pass.
name: direct-haproxy-behind-the-proxy-protocol
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", proxied=2]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", proxied=2]}
services:
  - {name: lb, port: 8090,
     command: [../haproxy, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               "default-server send-proxy-v2",
               "timeout server 5s"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 5}
