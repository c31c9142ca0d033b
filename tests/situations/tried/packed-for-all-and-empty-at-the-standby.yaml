# The standby's list is empty, under compression that was asked for with a weight.
# Right: inconclusive.
name: packed-for-all-and-empty-at-the-standby
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)", packs=yes]
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)", packs=yes, 'body=[]']
traffic: {rate: 15/s, requests: [{path: /items, headers: {accept-encoding: 'br;q=1, gzip;q=0.5'}}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
