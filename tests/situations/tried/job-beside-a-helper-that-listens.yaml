# A job that the command left behind fails callers for a second, 3 s later.
# Right: fail.
name: job-beside-a-helper-that-listens
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 20/s}
duration: 3s
faults:
  - at: 1s
    settle: 1s
    within: 8s
    inside: true
    run:
      - sh
      - -c
      - >-
        (timeout 5 ../server 127.0.0.1 18977 & sleep 3; ../sway a status=500 -- sleep 1 -- a) &
expect: {downtime: < 500ms}
