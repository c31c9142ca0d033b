# The job that the command leaves behind tries a server for a second, and later fails all callers.
# Right: fail.
name: operation-whose-job-listens-at-first
duration: 2s
nodes:
  - name: a
    port: 8080
    command: [../moody, "$(address)", "$(port)", "conf=$(dir)/a"]
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults:
  - at: 1s
    run: [sh, -c, '(../server 127.0.0.1 8099 ends=1; ../sway sleep 5 -- a status=500 -- sleep 1 -- a) &']
    inside: true
    settle: 4s
expect: {downtime: < 500ms}
