# Callers of the standby unpack JSON that breaks off.
# Right: fail.
name: standby-cuts-json-before-it-compresses
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", packs=yes]}
  - {name: b, command: [../server, "$(address)", "$(port)", packs=yes, 'body={"items": [1,']}
traffic: {rate: 30/s, requests: [{path: /items, headers: {Accept-Encoding: "gzip;q=1, *;q=0.1"}}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
