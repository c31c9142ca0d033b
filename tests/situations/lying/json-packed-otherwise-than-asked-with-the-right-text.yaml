# Callers take only gzip, and the standby sends them deflate.
# Right: inconclusive.
name: json-packed-otherwise-than-asked-with-the-right-text
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)", packs=gzip]
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", packs=deflate]
traffic: {rate: 10/s, requests: [{path: /items, headers: {Accept-Encoding: gzip}, right: {has: tea}}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
