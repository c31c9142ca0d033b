# Callers of the standby take gzip for SVG.
# Right: inconclusive.
name: standby-compresses-pictures-unannounced
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", type=image/svg+xml]}
  - {name: b, command: [../server, "$(address)", "$(port)", type=image/svg+xml, packs=hides]}
traffic: {rate: 30/s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
