# A job that the command left behind fails callers for a second, 3 s later.
# Right: fail.
name: job-with-a-bound-udp-socket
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
        python3 -c "import os, socket, time; s = socket.socket(2, 2); s.bind(('127.0.0.1', 0));
        time.sleep(3); os.system('../sway a status=500 -- sleep 1 -- a')" &
expect: {downtime: < 500ms}
