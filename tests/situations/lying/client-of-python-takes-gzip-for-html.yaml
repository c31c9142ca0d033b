# The standby has lost the Content-Encoding of its pages, and callers take gzip for HTML.
# Right: inconclusive.
name: client-of-python-takes-gzip-for-html
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", packs=yes, type=text/html]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", packs=hides, type=text/html]}
client: {exec: [python3, ../../../clients/python/adapter.py]}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
