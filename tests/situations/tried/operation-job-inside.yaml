# An operation leaves a job behind, which breaks the server 3 s later.
# Right: fail.
name: operation-job-inside
duration: 2s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults:
  - {at: 1s, run: [setsid, -f, ../sway, sleep, "3", --, a, status=500, --, sleep, "1", --, a], settle: 1s,
        inside: true}
expect: {failed_requests: 0}
