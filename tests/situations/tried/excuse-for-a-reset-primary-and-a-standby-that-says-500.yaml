# The packed answers of the primary are reset, the standby says 500, and nginx gives its excuse.
# Right: inconclusive.
name: excuse-for-a-reset-primary-and-a-standby-that-says-500
requires: [nginx]
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), packs=yes]}
  - {name: b, command: [../server, $(address), $(port), status=500]}
services:
  - name: nginx
    port: 8090
    command:
      - ../nginx
      - $(dir)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - error_page 500 502 504 = @excuse
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1s, reset: a, after_bytes: 20B}]
expect: {failed_requests: 0, switchover: < 1s}
