# The job that the command leaves behind waits for a second, and later fails all callers.
# Right: fail.
name: job-whose-first-step-only-waits
duration: 2s
nodes:
  - name: a
    port: 8080
    command: [../moody, "$(address)", "$(port)", "conf=$(dir)/a"]
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults:
  - at: 1s
    run: [sh, -c, '(sleep 1; ../sway sleep 4 -- a status=500 -- sleep 1 -- a) &']
    inside: true
    settle: 3s
expect: {downtime: < 500ms}
