# The standby compresses and does not say so.
# Right: inconclusive.
name: packed-a-feed-loses-its-encoding
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)", type=application/atom+xml, packs=yes]
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)", type=application/atom+xml, packs=hides]
traffic: {rate: 15/s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
