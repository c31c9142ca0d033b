# A client program that keeps its headers has writes executed twice at nodes whose URL has a prefix.
# Right: inconclusive.
name: unnumbered-writes-twice-at-nodes-with-a-prefix
duration: 4s
nodes:
  - {name: a, url: "http://127.0.0.1:8080/v1", command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, url: "http://127.0.0.1:8081/v1", command: [../server, "$(address)", "$(port)", buffers=yes]}
client: {exec: [../../clients/echo, --bad=sloppy-headers]}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)", seat: a}}]}
faults: [{at: 1s, for: 2s, pause: a}]
expect: {failed_requests: at most 30}
