# A job that the command left behind fails callers for a second, 3 s later.
# Right: fail.
name: job-that-stops-itself-for-a-while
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
        sh -c '(sleep 3; kill -CONT $$) & kill -STOP $$; ../sway a status=500 -- sleep 1 -- a' &
expect: {downtime: < 500ms}
