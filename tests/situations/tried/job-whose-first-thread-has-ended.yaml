# A job that the command left behind fails callers for a second, 3 s later.
# Right: fail.
name: job-whose-first-thread-has-ended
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
        python3 -c "import ctypes, os, threading; threading.Timer(3, os.system,
        ['../sway a status=500 -- sleep 1 -- a; kill %d' % os.getpid()]).start(); ctypes.CDLL(None).pthread_exit(0)" &
expect: {downtime: < 500ms}
