# Both standbys need 0.7 s, nginx waits 0.5 s for each, and gives every caller its excuse.
# Right: inconclusive.
name: nginx-excuses-two-standbys-that-are-too-slow-and-plain
requires: [nginx]
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), packs=no]}
  - {name: b, command: &slow [../server, $(address), $(port), packs=no, cold=0.7]}
  - {name: c, command: *slow}
services:
  - name: nginx
    port: 8090
    command:
      - ../nginx
      - $(dir)
      - $(port)
      - $(address.a):$(port.a) max_fails=0; server $(address.b):$(port.b) max_fails=0 backup; server
        $(address.c):$(port.c) max_fails=0 backup
      - $(address.a):$(port.a)
      - error_page 502 504 = @excuse
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 2s}
